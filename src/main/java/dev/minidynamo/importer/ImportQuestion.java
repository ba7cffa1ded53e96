package dev.minidynamo.importer;

import dev.minidynamo.api.InvalidInputException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Thrown if a file can be read in several ways, or only with another option. The message names no
 * flag, because the command offers the answers as flags, and the page as buttons, after {@link
 * ImportAdvice} has tried them.
 */
public final class ImportQuestion extends InvalidInputException {

    private static final long serialVersionUID = 1L;

    /**
     * One way to go on.
     *
     * @param action what it does, such as "skip such records"
     * @param options if they choose no keys, {@link ImportAdvice} finds a key
     */
    public record Answer(String action, ImportOptions options) {}

    private final transient List<Answer> answers;

    ImportQuestion(String sentence, List<Answer> answers) {
        super(sentence);
        this.answers = answers;
    }

    ImportQuestion(String sentence, Answer... answers) {
        this(sentence, List.of(answers));
    }

    /** Returns the answers to an error, with the likeliest last; none if no option helps. */
    public static List<Answer> answersOf(@Nullable Throwable error) {
        return error instanceof ImportQuestion question ? question.answers : List.of();
    }
}
