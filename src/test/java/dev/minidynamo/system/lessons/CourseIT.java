package dev.minidynamo.system.lessons;

import static dev.minidynamo.system.support.Chromium.seen;
import static dev.minidynamo.system.support.Chromium.violations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;

import dev.minidynamo.system.support.Chromium;
import dev.minidynamo.system.support.ClusterPlan;
import dev.minidynamo.system.support.HostedProgram;
import dev.minidynamo.system.support.RealFolder;
import dev.minidynamo.system.support.RealProcess;
import dev.minidynamo.system.support.RunningProgram;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import javax.tools.ToolProvider;

/** The course as a student uses it: the command, and the link that it prints. */
class CourseIT {

    private static final Path REPLAY = Path.of("target/course.json");

    @TempDir Path folder;

    private record Result(int status, String output) {}

    @Test
    void withoutAFileItGradesMyNode() throws IOException {
        assertThat(grade("--step=1").output).contains("Step 1: Ring");
    }

    @Test
    void aCompileErrorNamesItsLine() throws IOException {
        Result result = grade(solutionWith("client.done();", "client.done()"));

        assertThat(result.output).containsPattern("Dynamo.java:\\d+:").doesNotContain("Step 1");
        assertThat(result.status).isEqualTo(1);
    }

    @Test
    void anEndlessLoopEndsTheCommandWithItsLineAndItsLastOutput() throws IOException {
        String loop =
                "System.out.println(\"before\"); while (stored < N) System.out.println(stored);";
        Result result = grade(solutionWith("client.done();", loop));

        assertThat(result.output)
                .contains("FAIL  Step 2")
                .containsPattern("has printed:\\s+before\\s+2 \\(\\d+ times\\)")
                .containsPattern("A loop does not end.*\\(Dynamo.java:\\d+\\)");
        assertThat(result.status).isEqualTo(1);
    }

    @Test
    void aRenamedCopyIsGradedAlthoughItsMainMethodNamesTheOriginal() throws IOException {
        Files.copy(Path.of("course/Dynamo.java"), folder.resolve("Dynamo.java"));
        String copy =
                Files.readString(Path.of("course/Dynamo.java"))
                        .replace("class Dynamo", "class Second")
                        .replace("public Dynamo(", "public Second(")
                        .replace("Dynamo::newer", "Second::newer")
                        .replace("VIRTUAL_NODES = 16", "VIRTUAL_NODES = 1");
        Path file = Files.writeString(folder.resolve("Second.java"), "\uFEFF" + copy);

        Result result = grade(file.toString(), "--step=1");

        assertThat(result.output)
                .contains("Grading the class Second, although its main method names Dynamo.")
                .contains("FAIL  Step 1");
        assertThat(result.status).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    grade(Dynamo::new, args); | args = null;           | 0 | ok    Step 1
                    grade(Dynamo::new, args); | throw new Error("no"); | 1 | Error: no (Dynamo.java:
                    VIRTUAL_NODES = 16        | VIRTUAL_NODES = 1 / 0  | 1 | by zero (Dynamo.java:
                    client.done();            | System.exit(0);        | 1 | program. (Dynamo.java:
                    """)
    void theStatusIsRightWhateverTheStudentDoesToTheProgram(
            String right, String wrong, int status, String part) throws IOException {
        Result result = grade(solutionWith(right, wrong), "--step=" + (status == 0 ? 1 : 2));

        assertThat(result.output).contains(part).doesNotContain("\tat ");
        assertThat(result.status).isEqualTo(status);
    }

    /**
     * The test runs the grader directly instead of through Grade.java, to save the time for
     * compiling that file.
     */
    @Test
    void aCompactSourceFileWithAnInstanceMainMethodIsGraded() throws IOException {
        Files.copy(Path.of("course/Dynamo.java"), folder.resolve("Dynamo.java"));
        String source =
                "void main(String[] args) { Dynamo.grade(Node::new, args); } class Node extends"
                        + " Dynamo {}";
        Path file = Files.writeString(folder.resolve("Compact.java"), source);
        String command = "dev.minidynamo.teaching.course.CourseCommand";

        Result result = run(List.of("-cp", "target/classes", command), file.toString(), "--step=1");

        assertThat(result.output).contains("Grading the class Compact$Node.", "ok    Step 1");
        assertThat(result.status).isZero();
    }

    @Test
    void aFalseAssertionAlsoFailsWhereAnIdeRunsTheMainMethod() throws IOException {
        String file = solutionWith("client.done();", "assert stored < 0 : \"my own check\";");
        String[] arguments = {"-cp", "target/classes", "-d", folder.toString(), file};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

        Result result =
                run(List.of("-cp", folder + File.pathSeparator + "target/classes", "Dynamo"));

        assertThat(result.output)
                .contains("Grading the class Dynamo.")
                .containsPattern("An assertion fails: my own check \\(Dynamo.java:\\d+\\)");
        assertThat(result.status).isEqualTo(1);
    }

    @Test
    void theLinkOpensTheMomentOfTheFailure() throws IOException {
        int port = RealFolder.freePorts(1).getFirst();
        String lessons = "http://localhost:" + port + "/simulate";
        String link = lessons + "?replay=course";
        String mistake = "System.out.println(\"my own line\"); if (++stored == 1)";
        try (Chromium chromium = new Chromium().withMotion()) {
            RunningProgram program =
                    HostedProgram.start(
                            List.of("simulate", "--listen=127.0.0.1:" + port),
                            folder.resolve("simulate.log"));
            try {
                Result result =
                        grade(solutionWith("if (++stored == W)", mistake), "--port=" + port);
                assertThat(result.output).contains(link).containsOnlyOnce("my own line");
                await().atMost(Duration.ofMinutes(1)).until(() -> !RealFolder.isFree(port));

                Page page = chromium.open(link);
                assertShowsTheFailure(page);
                assertThat(violations(page)).isEmpty();
                assertGoesBackByOneMessage(page);

                Path saved = Files.move(REPLAY, folder.resolve("course.json"));
                page.reload();
                seen(page.locator("#sentence")).containsText("There is no failed run to show.");

                page.navigate(lessons);
                seen(page.locator("#saved-replay")).isEnabled();
                page.locator("#saved-replay").setInputFiles(saved);
                assertShowsTheFailure(page);

                assertLinksTo(page, lessons, "course/Dynamo.java", "class Dynamo extends");
                assertLinksTo(page, lessons, "course/Carts.java", "class Carts extends");
                assertLinksTo(page, lessons, "course/course.md", "# Build your own Dynamo");
            } finally {
                program.terminate();
            }
        }
    }

    private static void assertShowsTheFailure(Page page) {
        seen(page.locator("#verdict")).containsText("Broken promise \"Durability\"");
        seen(page.locator("#sentence")).containsText("to write lunch = pizza.");
        seen(page.locator("#stage .node").getByText("pizza")).hasCount(1);
    }

    private static void assertGoesBackByOneMessage(Page page) {
        seen(page.locator(".client[data-fault=wrong]")).containsText("done");
        int last = Integer.parseInt(page.locator("#moment").inputValue());
        page.locator("#back").click();
        seen(page.locator("#moment")).hasValue(Integer.toString(last - 1));
        seen(page.locator("#count")).containsText(last + " of ");
        seen(page.locator(".client[data-fault]")).hasCount(0);
    }

    private static void assertLinksTo(Page page, String lessons, String file, String text) {
        page.navigate(lessons);
        page.locator("a[href='" + file + "']").click();
        seen(page.locator("body")).containsText(text);
    }

    private String solutionWith(String right, String wrong) throws IOException {
        String solution = Files.readString(Path.of("course/Dynamo.java"));
        assertThat(solution).containsOnlyOnce(right);
        Path file = Files.createDirectory(folder.resolve("my files")).resolve("Dynamo.java");
        return Files.writeString(file, solution.replace(right, wrong)).toString();
    }

    private Result grade(String... arguments) throws IOException {
        return run(List.of("course/Grade.java"), arguments);
    }

    private Result run(List<String> program, String... arguments) throws IOException {
        Path log = folder.resolve("grade.log");
        RealProcess process =
                RealProcess.start(
                        ClusterPlan.QUICK_START, program, List.of(arguments), Map.of(), log);
        await().atMost(Duration.ofMinutes(2)).until(() -> !process.isAlive());
        return new Result(process.exitStatus(), Files.readString(log));
    }
}
