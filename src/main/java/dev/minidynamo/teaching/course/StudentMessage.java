package dev.minidynamo.teaching.course;

import static dev.minidynamo.teaching.course.CoursePromise.PLAIN_MESSAGES;

import dev.minidynamo.teaching.course.CartNode.Cart;
import dev.minidynamo.teaching.course.CourseNode.Copy;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A student's request or answer, with the text that it had when it was sent. All nodes share one
 * heap, so a message that changes, or that contains a callback, would be a way around the network.
 */
final class StudentMessage {

    /**
     * The maximum number of characters of a message that are shown, which is about two lines of a
     * terminal.
     */
    private static final int MAX_SHOWN = 200;

    /**
     * The maximum nesting depth of a message. It allows for a Merkle tree over the whole ring, with
     * a record and a list on each level.
     */
    private static final int MAX_DEPTH = 200;

    final @Nullable Object body;
    private final String text;
    private @Nullable Copy firstCopy;
    private @Nullable Cart firstCart;
    private boolean canChange;
    private int depth;

    /** Throws a broken promise if the body contains anything but data. */
    StudentMessage(@Nullable Object body) {
        this.body = body;
        text = presentText();
    }

    /** Returns the first copy that the message contains. */
    Optional<Copy> firstCopy() {
        return Optional.ofNullable(firstCopy);
    }

    Optional<Cart> firstCart() {
        return Optional.ofNullable(firstCart);
    }

    boolean hasChanged() {
        try {
            return canChange && !text.equals(presentText());
        } catch (ConcurrentModificationException _) {
            return true; // a view, such as a subList, of a collection that has changed
        }
    }

    private String presentText() {
        StringBuilder out = new StringBuilder();
        depth = 0;
        append(body, out);
        return out.toString();
    }

    private void append(@Nullable Object part, StringBuilder out) {
        if (firstCopy == null && part instanceof Copy copy) {
            firstCopy = copy;
        }
        if (firstCart == null && part instanceof Cart cart) {
            firstCart = cart;
        }
        canChange |= !isFixed(part);
        switch (part) {
            case null -> out.append("null");
            case String _, Number _, Boolean _, Character _, Enum<?> _ -> out.append(part);
            case Collection<?> items -> appendAll(items, out);
            case Map<?, ?> map -> appendAll(map.entrySet(), out);
            case Optional<?> optional -> appendAll(optional.stream().toList(), out);
            case Map.Entry<?, ?> entry -> {
                append(entry.getKey(), out);
                append(entry.getValue(), out.append('='));
            }
            case Record record -> appendFields(record, out);
            case Object array when array.getClass().isArray() ->
                    appendAll(
                            IntStream.range(0, Array.getLength(array))
                                    .mapToObj(i -> Array.get(array, i))
                                    .toList(),
                            out);
            default ->
                    throw PLAIN_MESSAGES.broken(
                            "A message contains %s, but a network carries only data: strings,"
                                    + " numbers, and records, collections and maps of these.",
                            part instanceof CheckedCourseRequest
                                    ? "the client"
                                    : nameOf(part.getClass()));
        }
    }

    /**
     * Whether a part of a message certainly cannot change. Most messages have only such parts, and
     * need not be checked for changes when they arrive.
     */
    private static boolean isFixed(@Nullable Object part) {
        return switch (part) {
            case null -> true;
            case String _, Long _, Integer _, Boolean _, Record _ -> true;
            default -> false;
        };
    }

    private void appendFields(Record record, StringBuilder out) {
        enter(out.append(record.getClass().getSimpleName()));
        String separator = "";
        for (var field : JavaRecordFieldReader.of(record).entrySet()) {
            append(field.getValue(), out.append(separator).append(field.getKey()).append('='));
            separator = ", ";
        }
        leave(out);
    }

    private static String nameOf(Class<?> type) {
        return type.isHidden() ? "a lambda" : "an object of the class " + type.getSimpleName();
    }

    private void appendAll(Collection<?> items, StringBuilder out) {
        enter(out);
        String separator = "";
        for (Object item : items) {
            append(item, out.append(separator));
            separator = ", ";
        }
        leave(out);
    }

    private void enter(StringBuilder out) {
        if (++depth > MAX_DEPTH) {
            throw PLAIN_MESSAGES.broken(
                    "A message contains itself, or is nested more than %s levels deep.", MAX_DEPTH);
        }
        out.append('[');
    }

    private void leave(StringBuilder out) {
        out.append(']');
        depth--;
    }

    int length() {
        return text.length();
    }

    /** Returns the beginning of the text, for a sentence. */
    @Override
    public String toString() {
        return (text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "...")
                .replaceAll("\\p{Cntrl}", "?");
    }
}
