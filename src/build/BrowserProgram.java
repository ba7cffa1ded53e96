import org.springframework.util.FileSystemUtils;
import org.teavm.backend.wasm.WasmGCTarget;
import org.teavm.tooling.ConsoleTeaVMToolLog;
import org.teavm.tooling.TeaVMProblemRenderer;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.builder.BuildException;
import org.teavm.tooling.builder.BuildResult;
import org.teavm.tooling.builder.InProcessBuildStrategy;
import org.teavm.vm.TeaVMOptimizationLevel;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Compiles the store and the simulator for browsers. TeaVM's Maven plugin is not used, because its
 * 20 MB of libraries would have to be dependencies of the project, which spring-boot:run would
 * fetch too.
 */
class BrowserProgram {

    private static final Path CLASSES = Path.of("target/browser/classes");
    private static final Path PROGRAM = Path.of("target/browser/program");
    private static final Path OWN_RULES = Path.of("target/browser/rules");
    private static final String LIBRARIES = System.getProperty("java.class.path");

    /** The rules of the store that visitors can replace. Each has a hook in src/browser. */
    private static final List<String> RULES =
            List.of(
                    "coordinator/WriteQuorumRule",
                    "tombstones/TombstonePurgeRule",
                    "version/LastWriteWinsRule",
                    "version/SiblingMergeRule");

    static void compileInto(Path... folders) throws IOException, BuildException {
        FileSystemUtils.deleteRecursively(CLASSES.getParent());
        compileToClasses();
        compileToWebAssembly();
        try (InputStream runtime =
                WasmGCTarget.class.getResourceAsStream("wasm-gc-module-runtime.min.js")) {
            Files.copy(runtime, PROGRAM.resolve("runtime.js"));
        }
        for (Path folder : folders) {
            FileSystemUtils.copyRecursively(PROGRAM, folder);
        }
    }

    /** A class in src/browser takes the place of the product's class with the same name. */
    private static void compileToClasses() throws IOException {
        String sources = "src/browser/java" + File.pathSeparator + "src/main/java";
        List<String> arguments =
                new ArrayList<>(
                        List.of(
                                "-d",
                                CLASSES.toString(),
                                "-cp",
                                LIBRARIES,
                                "-sourcepath",
                                sources));
        arguments.addAll(
                List.of(
                        "--release",
                        "25",
                        "-Xprefer:source",
                        "-proc:none",
                        "-g",
                        "-parameters",
                        "-encoding",
                        "UTF-8"));
        for (String rule : RULES) {
            arguments.add(copyAsOwnRule(rule).toString());
        }
        try (Stream<Path> files = Files.walk(Path.of("src/browser/java"))) {
            files.filter(Files::isRegularFile)
                    .map(Path::toString)
                    .filter(file -> file.endsWith(".java"))
                    .forEach(arguments::add);
        }
        ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
        if (javac.run(System.out, System.err, arguments.toArray(String[]::new)) != 0) {
            System.exit(1);
        }
    }

    /**
     * Copies a rule, and puts "Own" before its name. The rule's hook has taken the original name,
     * and calls this copy unless a visitor has replaced the rule.
     */
    private static Path copyAsOwnRule(String rule) throws IOException {
        String source =
                Files.readString(Path.of("src/main/java/dev/minidynamo/store", rule + ".java"));
        String name = Path.of(rule).getFileName().toString();
        Path copy = Files.createDirectories(OWN_RULES).resolve("Own" + name + ".java");
        return Files.writeString(copy, source.replace(name, "Own" + name));
    }

    private static void compileToWebAssembly() throws BuildException {
        List<String> classPath =
                new ArrayList<>(List.of(CLASSES.toString(), "src/browser/resources"));
        Stream.of(LIBRARIES.split(File.pathSeparator))
                .filter(entry -> entry.endsWith(".jar"))
                .forEach(classPath::add);
        InProcessBuildStrategy build = new InProcessBuildStrategy();
        build.init();
        build.setClassPathEntries(classPath);
        build.setMainClass("dev.minidynamo.browser.BrowserExports");
        build.setEntryPointName("main");
        build.setTargetType(TeaVMTargetType.WEBASSEMBLY_GC);
        build.setTargetDirectory(PROGRAM.toString());
        build.setTargetFileName("program.wasm");
        build.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
        build.setObfuscated(true);
        build.setTransformers(new String[] {"dev.minidynamo.browser.ToStringRemover"});
        BuildResult result = build.build();
        TeaVMProblemRenderer.describeProblems(
                result.getCallGraph(), result.getProblems(), new ConsoleTeaVMToolLog(false));
        if (!result.getProblems().getSevereProblems().isEmpty()) {
            System.exit(1);
        }
    }
}
