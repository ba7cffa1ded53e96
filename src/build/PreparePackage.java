import java.nio.file.Path;

/**
 * Writes {@code target/lessons}, and the files of the jar that no Maven plugin writes. The argument
 * is the URL of the program's home page, and may be empty.
 */
void main(String[] arguments) throws Exception {
    Path classes = Path.of("target/classes");
    Path lessons = Path.of("target/lessons");
    LessonsFolder.write(lessons, arguments[0]);
    BrowserProgram.compileInto(
            lessons.resolve("js/simulate"), classes.resolve("static/js/simulate"));
    BillOfMaterials.main(classes.resolve("META-INF/sbom/application.cdx.json").toString());
    CommitId.writeInto(classes.resolve("application.properties"));
}
