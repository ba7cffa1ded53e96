import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The commands that are recorded, in this order. The others load mostly the same classes. */
static final List<String> COMMANDS =
        List.of("put key value", "get key", "list", "export keys", "import keys", "status");

/**
 * The time limit of a process. It is many times a usual start, so only a process that hangs reaches
 * it.
 */
static final Duration TIMEOUT = Duration.ofMinutes(3);

Path folder;
String jar;
List<String> java;

/**
 * Creates Java's cache of the classes that the commands load, for the packages and the image. The
 * arguments are the cache, the plain jar, and the Java that will use them, with its options.
 *
 * <p>Each command runs against a temporary node, and lists its classes. The cache is a CDS archive
 * of all lists, because an AOT cache records only one run. It has no machine code.
 */
void main(String[] arguments) throws Exception {
    Path cache = Path.of(arguments[0]).toAbsolutePath();
    jar = Path.of(arguments[1]).toAbsolutePath().toString();
    java = List.of(arguments).subList(2, arguments.length);
    folder = Files.createTempDirectory("mini-dynamo-");
    try {
        Files.write(folder.resolve("all.classes"), classesOfCommands());
        run(
                "-Xshare:dump",
                "-XX:+AOTClassLinking", // saves linking the classes at each start
                "-XX:SharedClassListFile=all.classes",
                "-XX:SharedArchiveFile=" + cache,
                "-cp",
                jar);
        writeChecksum(cache);
    } finally {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        }
    }
}

Set<String> classesOfCommands() throws IOException, InterruptedException {
    String address = "127.0.0.1:" + freePort();
    Path log = folder.resolve("node.log");
    Process node = start(log, "-jar", jar, "--id=n1", "--nodes=1", "--listen=" + address);
    try {
        awaitUp(node, log);
        Set<String> classes = new LinkedHashSet<>();
        for (String command : COMMANDS) {
            List<String> arguments =
                    new ArrayList<>(List.of("-XX:DumpLoadedClassList=one.classes", "-jar", jar));
            arguments.addAll(List.of(command.split(" ")));
            arguments.add("--url=" + address);
            run(arguments.toArray(String[]::new));
            for (String line : Files.readAllLines(folder.resolve("one.classes"))) {
                // Removes the id of the class, because each list numbers its classes from 0.
                classes.add(line.replaceFirst(" id: \\d+$", ""));
            }
        }
        return classes;
    } finally {
        node.destroyForcibly().waitFor();
    }
}

/**
 * Waits until the node's log says that it is up. A request would not do, because another program
 * that has taken the port could answer it.
 */
void awaitUp(Process node, Path log) throws IOException, InterruptedException {
    Instant end = Instant.now().plus(TIMEOUT);
    while (!Files.readString(log).contains("Node n1 is up")) {
        if (node.waitFor(Duration.ofMillis(100)) || Instant.now().isAfter(end)) {
            throw new IOException("the node did not start: " + Files.readString(log));
        }
    }
}

void run(String... arguments) throws IOException, InterruptedException {
    Path log = folder.resolve("log");
    Process process = start(log, arguments);
    if (!process.waitFor(TIMEOUT) || process.exitValue() != 0) {
        process.destroyForcibly();
        throw new IOException("failed: " + List.of(arguments) + ": " + Files.readString(log));
    }
}

/** Starts Java without the settings in the user's environment and working folder. */
Process start(Path log, String... arguments) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(java));
    builder.command().add("-XX:TieredStopAtLevel=1");
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().put("LANG", "C.UTF-8");
    return builder.directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
}

/** Writes the checksum that the script with-cache compares. */
void writeChecksum(Path cache) throws IOException, InterruptedException {
    ProcessBuilder cksum =
            new ProcessBuilder("cksum")
                    .redirectInput(cache.toFile())
                    .redirectOutput(Path.of(cache + ".cksum").toFile());
    if (cksum.start().waitFor() != 0) {
        throw new IOException("failed: cksum");
    }
}

int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
        return socket.getLocalPort();
    }
}
