package dev.minidynamo.cli.launch;

import dev.minidynamo.MiniDynamoApplication;
import dev.minidynamo.cli.servers.MainCommand;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;

/**
 * Uses two nodes, a dashboard and some commands in one process, so that Java lists their classes
 * for {@link CachedProgram#trainedOptions}. It ignores the answers. No other class of the tests is
 * on its class path.
 */
final class TrainingRun {

    private TrainingRun() {}

    /** Takes the addresses of n1 and of the dashboard. The working directory has a nodes.json. */
    public static void main(String[] args) throws Exception {
        Thread.currentThread()
                .setUncaughtExceptionHandler((_, e) -> {
                    e.printStackTrace();
                    Runtime.getRuntime().halt(1);
                });
        Launcher.main(new String[] {"--id=n1", "--fault-injection"});
        Launcher.main(new String[] {"--id=n2"});
        Launcher.main(new String[] {"console", "--listen=" + args[1]});
        for (String command :
                List.of(
                        "status",
                        "put a v",
                        "put cart/a v",
                        "get a",
                        "export a.jsonl",
                        "import a.jsonl")) {
            String[] words = (command + " --url=" + args[0]).split(" ");
            MainCommand.commandLine(MiniDynamoApplication.class, words).execute(words);
        }
        get(args[0], "/actuator/health/readiness", "/actuator/prometheus", "/debug/ring");
        get(args[1], "/?key=a", "/css/base.css", "/events/state", "/keys?key=a", "/kv/a");
        System.exit(0);
    }

    private static void get(String address, String... paths) throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            for (String path : paths) {
                http.send(
                        HttpRequest.newBuilder(URI.create("http://" + address + path)).build(),
                        HttpResponse.BodyHandlers.discarding());
            }
        }
    }
}
