package dev.minidynamo.teaching.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.minidynamo.teaching.lessons.Lesson;
import dev.minidynamo.teaching.lessons.LessonCatalog;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.replay.Replay;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.ValueSource;

import tools.jackson.databind.json.JsonMapper;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

/** The grader accepts correct nodes, and explains the mistakes that students make. */
@Execution(ExecutionMode.CONCURRENT)
class CourseTest {

    private static final Path SOLUTION = Path.of("course/Dynamo.java");
    private static final Path GUIDE = Path.of("docs/course.md");

    @TempDir Path folder;

    private record Result(int status, String output) {}

    /** Without any random run, so that no mistake is caught by luck. */
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/course/mistakes.txt", delimiter = '|', quoteCharacter = '`')
    void aScriptedCheckCatchesEachMistakeInItsStep(
            String mistake, int step, String promise, String part, String right, String wrong)
            throws Exception {
        Result result = grade(solutionWith(right, wrong), 0);

        assertThat(result.output)
                .as(mistake)
                .contains("FAIL  Step " + step, "Broken promise \"" + promise + "\"", part)
                .doesNotContain("Step " + (step + 1));
        assertThat(result.output.lines().filter(line -> line.matches(" +\\d+ ms .*")))
                .as("the story")
                .hasSizeLessThanOrEqualTo(8);
        assertThat(result.status).isEqualTo(CourseGrader.FAILED);
    }

    @Tag("thorough")
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/course/mistakes.txt", delimiter = '|', quoteCharacter = '`')
    void noRandomRunBlamesAnEarlierStep(
            String mistake, int step, String promise, String part, String right, String wrong)
            throws Exception {
        assertThat(grade(solutionWith(right, wrong), CourseGrader.SEEDS).output)
                .contains("FAIL  Step " + step);
    }

    @Test
    void aRandomRunCatchesWhatNoScriptTriesAndIsShortened() throws Exception {
        var forgetsDinner =
                solutionWith(
                        "-> copies.get(key);",
                        "-> key.equals(\"lunch\") ? copies.get(key) : null;");

        assertThat(grade(forgetsDinner, 0, "--step=2").status).isEqualTo(CourseGrader.PASSED);
        String output = grade(forgetsDinner, CourseGrader.SEEDS).output;
        assertThat(output).contains("FAIL  Step 2", "Fresh reads");
        assertThat(output.lines().filter(line -> line.matches(" +\\d+ ms .*")))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("to write dinner = pizza."),
                        line -> assertThat(line).endsWith("to read dinner."),
                        line -> assertThat(line).contains("as the answer to Read[key=dinner]"));
    }

    @Test
    void twoSolutionsOfDifferentDesignPassTwoThousandRunsEach() throws Exception {
        assertBothPass(400);
    }

    @Tag("thorough")
    @Test
    void theyAlsoPassTwentyThousand() throws Exception {
        assertBothPass(4_000);
    }

    private void assertBothPass(int seedsPerStep) throws Exception {
        for (var node :
                List.<Supplier<CourseNode>>of(
                        compile(Files.readString(SOLUTION)), SecondSolution::new)) {
            Result result = grade(node, seedsPerStep);
            assertThat(result.output).contains("All six steps pass.");
            assertThat(result.status).isEqualTo(CourseGrader.PASSED);
        }
    }

    @Test
    void copiesThatStayDifferentComeWithTheAnswersOfTheLastRead() throws Exception {
        String output =
                grade(solutionWith("BY_VERSION.compare(copy, newest) < 0", "false"), 0).output;

        assertThat(output.lines().dropWhile(line -> !line.equals("The last messages:")))
                .anyMatch(line -> line.matches("  n\\d asks n\\d: Read\\[key=lunch]"))
                .anyMatch(line -> line.matches("  n\\d answers n\\d: null"));
    }

    @Test
    void anExceptionNamesTheLineOfTheStudent() throws Exception {
        String right = "newest == null ? null : newest.value()";
        long line =
                Files.readString(SOLUTION).lines().takeWhile(one -> !one.contains(right)).count()
                        + 1;

        assertThat(grade(solutionWith(right, "newest.value()"), 0).output)
                .contains("(Dynamo.java:" + line + ")");
    }

    @Test
    void theReplayShowsTheDisksOfTheMomentAndGoesWithTheFailure() throws Exception {
        String output =
                grade(solutionWith("++stored == W", "++stored == 1"), 0, "--port=8090").output;

        assertThat(output).contains("http://localhost:8090/simulate?replay=course");
        String json = Files.readString(replayFile());
        Replay replay = JsonMapper.shared().readValue(json, Replay.class);
        assertThat(JsonMapper.shared().readTree(JsonMapper.shared().writeValueAsString(replay)))
                .isEqualTo(JsonMapper.shared().readTree(json));
        Recording recording = replay.recording();
        assertThat(output).contains(recording.finding().text());
        assertThat(recording.events().get(recording.finding().event()).states())
                .map(state -> recording.states().get(state).copies().getFirst())
                .map(version -> version < 0 ? "" : recording.versions().get(version).value())
                .containsExactlyInAnyOrder("pizza", "", "");
        assertThat(recording.messages()).as("none was lost").allMatch(one -> one.arrived() >= 0);

        grade(SecondSolution::new, 0, "--step=1");
        assertThat(replayFile()).doesNotExist();
    }

    @Test
    void aRunThatIsTooLargeForThePlayerGetsNoLink() throws Exception {
        var flood =
                solutionWith("ask(node, request,", "while (!node.equals(me)) ask(node, request,");

        assertThat(grade(flood, 0).output).contains("No endless loops").doesNotContain("Watch it");
        assertThat(replayFile()).doesNotExist();
    }

    @Test
    void oneStepCanBeGradedAlone() throws Exception {
        var withoutReadRepair = solutionWith("BY_VERSION.compare(copy, newest) < 0", "false");

        assertThat(grade(withoutReadRepair, 0, "--step=5").output.lines())
                .containsExactly("ok    Step 1: Ring", "ok    Step 5: Hints");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--step=7", "--step", "3", "--port=65536", "--port=x"})
    void aWrongArgumentIsRefusedWithTheUsage(String argument) throws Exception {
        Result result = grade(SecondSolution::new, 0, argument);

        assertThat(result.output).startsWith("Cannot use \"" + argument).contains("Usage:");
        assertThat(result.status).isEqualTo(CourseGrader.WRONG_USAGE);
    }

    @Test
    void theSolutionIsShortAndNamesClassesThatExist() throws Exception {
        String solution = Files.readString(SOLUTION);
        assertThat(solution.lines()).hasSizeLessThanOrEqualTo(250);
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsAll(
                            found("\\{@code ([A-Z]\\w+)}", solution)
                                    .map(name -> name + ".java")
                                    .toList());
        }
    }

    @Test
    void theGuideExplainsEachPromiseAndLinksToLessonsThatExist() throws Exception {
        String guide = Files.readString(GUIDE);

        assertThat(CoursePromise.values())
                .allSatisfy(promise -> assertThat(guide).contains("*" + promise.title + "*"));
        assertThat(found("\\?lesson=([\\w-]+)", guide))
                .hasSizeGreaterThanOrEqualTo(CourseStep.values().length)
                .isSubsetOf(LessonCatalog.ALL.stream().map(Lesson::name).toList());
    }

    private static Stream<String> found(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1));
    }

    private Path replayFile() {
        return folder.resolve("course.json");
    }

    private Result grade(Supplier<CourseNode> node, int seeds, String... args) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int status = new CourseGrader(node, seeds, new PrintStream(output), replayFile()).run(args);
        return new Result(status, output.toString());
    }

    private Supplier<CourseNode> solutionWith(String right, String wrong) throws Exception {
        String solution = Files.readString(SOLUTION);
        assertThat(solution).containsOnlyOnce(right);
        return compile(solution.replace(right, wrong));
    }

    /**
     * Compiles a version of the solution, with some members that the mistakes and this test use.
     */
    @SuppressWarnings("unchecked")
    private Supplier<CourseNode> compile(String source) throws Exception {
        String members =
                """
                public static final java.util.function.Supplier<CourseNode> FACTORY = Dynamo::new;
                record Extra(Object content) {}
                static int calls;
                }\
                """;
        Path file = folder.resolve("Dynamo.java");
        Files.writeString(file, source.substring(0, source.lastIndexOf('}')) + members);
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        String[] arguments = {
            "-proc:none", "-encoding", "UTF-8", "-cp", "target/classes", file.toString()
        };
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments);
        assertThat(status).as(errors.toString()).isZero();
        URL[] path = {folder.toUri().toURL()};
        ClassLoader loader = new URLClassLoader(path, getClass().getClassLoader());
        return (Supplier<CourseNode>) loader.loadClass("Dynamo").getField("FACTORY").get(null);
    }
}
