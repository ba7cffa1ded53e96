// The command of the course: java course/Grade.java. You need not read or change it.
// It builds the grader if necessary, and lets the grader compile and run your class.

static final int CANNOT_GRADE = 2;
static final String COMMAND = "dev.minidynamo.teaching.course.CourseCommand";
static final String GRADER = "dev/minidynamo/teaching/course";

/** A quick start, and a small heap that an endless loop fills soon. */
static final List<String> JAVA_OPTIONS = List.of("-XX:TieredStopAtLevel=1", "-Xmx512m");

static final Path COURSE =
        Path.of(System.getProperty("jdk.launcher.sourcefile", "course/Grade.java"))
                .toAbsolutePath()
                .normalize()
                .getParent();
static final Path ROOT = COURSE.getParent();
static final Path CLASSES = ROOT.resolve("target/classes");

void main(String[] args) throws IOException, InterruptedException {
    List<String> options = new ArrayList<>(List.of(args));
    Path file = COURSE.resolve("MyNode.java");
    for (String arg : args) {
        if (arg.endsWith(".java")) {
            file = Path.of(arg).toAbsolutePath();
            options.remove(arg);
            break;
        }
    }
    if (!Files.isRegularFile(file)) {
        stop("There is no file " + file + ".");
    }
    if (!isBuilt()) {
        build();
    }
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JAVA_OPTIONS);
    command.addAll(List.of("-cp", CLASSES.toString(), COMMAND, file.toString()));
    command.addAll(options);
    System.exit(run(command));
}

/** Returns whether the grader is up to date. */
boolean isBuilt() throws IOException {
    try (Stream<Path> sources = Files.list(ROOT.resolve("src/main/java").resolve(GRADER))) {
        return sources.filter(source -> source.toString().endsWith(".java"))
                .allMatch(this::isCompiled);
    }
}

boolean isCompiled(Path source) {
    String name = source.getFileName().toString().replace(".java", ".class");
    Path compiled = CLASSES.resolve(GRADER).resolve(name);
    return compiled.toFile().lastModified() >= source.toFile().lastModified();
}

void build() throws IOException, InterruptedException {
    IO.println("Building the grader. This takes about a minute; later runs take seconds.");
    boolean windows = System.getProperty("os.name").startsWith("Windows");
    List<String> command =
            new ArrayList<>(
                    windows ? List.of("cmd", "/c", ".\\mvnw.cmd") : List.of("sh", "./mvnw"));
    command.addAll(List.of("--batch-mode", "--quiet", "compile"));
    if (run(command) != 0) {
        stop("The grader could not be built. The lines above say why.");
    }
}

int run(List<String> command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).directory(ROOT.toFile()).inheritIO().start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy));
    return process.waitFor();
}

void stop(String reason) {
    System.err.println(reason);
    System.exit(CANNOT_GRADE);
}
