import dev.minidynamo.teaching.SimulationRecordingFactory;
import dev.minidynamo.teaching.exercises.Puzzle;
import dev.minidynamo.teaching.exercises.PuzzleCatalog;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.lessons.Lesson;
import dev.minidynamo.teaching.lessons.LessonCatalog;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.web.lessons.LessonsController;

import org.springframework.util.FileSystemUtils;
import org.thymeleaf.context.Context;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templateresolver.FileTemplateResolver;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the dashboard's lessons as static files for any web server. */
class LessonsFolder {

    private static final Path STATIC = Path.of("src/main/resources/static");

    /** The files and folders of the dashboard that the lessons use. */
    private static final List<String> SHARED =
            List.of(
                    "css/base.css",
                    "css/simulate",
                    "img",
                    "js/bus.js",
                    "js/key-names.js",
                    "js/simulate",
                    "js/storage.js",
                    "js/theme.js",
                    "js/theme-early.js",
                    "vendor/inter");

    /**
     * Writes all files except the {@link BrowserProgram}. The page links to {@code home}, unless
     * that is empty.
     */
    static void write(Path folder, String home) throws IOException {
        for (String name : SHARED) {
            copy(STATIC.resolve(name), folder.resolve(name));
        }
        // These take the place of the dashboard's files with the same names.
        copy(Path.of("src/browser/static"), folder);
        copy(Path.of("target/classes/course"), folder.resolve("course"));
        writePage(folder, home);
        writeRecordings(folder);
    }

    private static void copy(Path from, Path to) throws IOException {
        if (Files.isDirectory(from)) {
            FileSystemUtils.copyRecursively(from, to);
        } else {
            Files.createDirectories(to.getParent());
            Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static void writePage(Path folder, String home) throws IOException {
        FileTemplateResolver templates = new FileTemplateResolver();
        templates.setPrefix("src/main/resources/templates/");
        templates.setSuffix(".html");
        SpringTemplateEngine engine = new SpringTemplateEngine();
        engine.setTemplateResolver(templates);
        Context page = new Context(Locale.ROOT, LessonsController.contents());
        if (!home.isEmpty()) {
            page.setVariable("home", home);
        }
        page.setVariable("rules", RuleExercise.values());
        Files.writeString(folder.resolve("index.html"), engine.process("simulate", page));
    }

    private static void writeRecordings(Path folder) throws IOException {
        Path recordings = Files.createDirectories(folder.resolve("recordings"));
        for (Lesson lesson :
                Stream.concat(LessonCatalog.ALL.stream(), Stream.of(LessonCatalog.OWN)).toList()) {
            writeRecording("lesson", lesson.name(), recordings);
        }
        for (Puzzle puzzle : PuzzleCatalog.ALL) {
            writeRecording("puzzle", puzzle.name(), recordings);
        }
        for (RuleExercise rule : RuleExercise.values()) {
            writeRecording("rule", rule.address(), recordings);
        }
    }

    private static void writeRecording(String kind, String name, Path recordings)
            throws IOException {
        Recording recording = SimulationRecordingFactory.recording(Map.of(kind, List.of(name)));
        JsonMapper.shared().writeValue(recordings.resolve(name + ".json"), recording);
    }
}
