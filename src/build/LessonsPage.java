import dev.minidynamo.teaching.SimulationRecordingFactory;
import dev.minidynamo.teaching.exercises.Puzzle;
import dev.minidynamo.teaching.exercises.PuzzleCatalog;
import dev.minidynamo.teaching.exercises.RuleExercise;
import dev.minidynamo.teaching.lessons.Lesson;
import dev.minidynamo.teaching.lessons.LessonCatalog;
import dev.minidynamo.teaching.recording.Recording;
import dev.minidynamo.teaching.web.lessons.LessonsController;

import org.thymeleaf.context.Context;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.templateresolver.FileTemplateResolver;

import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes the dashboard's page of lessons and their recordings into files, for the profile "lessons"
 * of pom.xml. Its arguments are the folder and an address that tells about the program, or nothing.
 */
void main(String[] arguments) throws IOException {
    FileTemplateResolver templates = new FileTemplateResolver();
    templates.setPrefix("src/main/resources/templates/");
    templates.setSuffix(".html");
    SpringTemplateEngine engine = new SpringTemplateEngine();
    engine.setTemplateResolver(templates);
    Context page = new Context(Locale.ROOT, LessonsController.contents());
    if (!arguments[1].isEmpty()) {
        page.setVariable("home", arguments[1]);
    }
    page.setVariable("rules", RuleExercise.values());
    Path folder = Path.of(arguments[0]);
    Files.writeString(folder.resolve("index.html"), engine.process("simulate", page));

    Path recordings = Files.createDirectories(folder.resolve("recordings"));
    for (Lesson lesson :
            Stream.concat(LessonCatalog.ALL.stream(), Stream.of(LessonCatalog.OWN)).toList()) {
        write("lesson", lesson.name(), recordings);
    }
    for (Puzzle puzzle : PuzzleCatalog.ALL) {
        write("puzzle", puzzle.name(), recordings);
    }
    for (RuleExercise rule : RuleExercise.values()) {
        write("rule", rule.address(), recordings);
    }
}

void write(String kind, String name, Path recordings) throws IOException {
    Recording recording = SimulationRecordingFactory.recording(Map.of(kind, List.of(name)));
    JsonMapper.shared().writeValue(recordings.resolve(name + ".json"), recording);
}
