package dev.minidynamo.cli.commands;

import dev.minidynamo.api.Credential;
import dev.minidynamo.client.KeyClient;
import dev.minidynamo.client.KeyQuery;
import dev.minidynamo.config.ConfigTrees;
import dev.minidynamo.config.Settings;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The flags {@code --url} and {@code --timeout}: the nodes to which a command sends its requests,
 * and how long it waits for an answer.
 */
class ClientOptions {

    /** The timeout of requests to which the flag {@code --timeout} does not apply. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * How often a command for many keys attempts each request. The attempts are a second apart, so
     * together they take about half a minute.
     */
    static final int MAX_ATTEMPTS = 30;

    /** The default address of the dashboard, for the commands that need one. */
    static final String DASHBOARD = "${env:MINI_DYNAMO_DASHBOARD:-http://localhost:8080}";

    @Option(
            names = "--url",
            split = ",",
            paramLabel = "URL",
            description =
                    "The node to ask. If it cannot be reached, the next one is asked (default:"
                            + " ${DEFAULT-VALUE}).",
            defaultValue = "${env:MINI_DYNAMO_URL:-http://localhost:9001}")
    List<String> urls = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "10s",
            description =
                    "How long to wait for an answer; a slow upload gets up to a minute more"
                            + " (default: ${DEFAULT-VALUE}).")
    Duration timeout = Duration.ZERO;

    /**
     * Returns the full URLs of the nodes, for a question to the user that has to name the cluster.
     */
    String addresses() {
        return urls.stream()
                .map(url -> CommandClient.url(url).toString())
                .collect(Collectors.joining(" or "));
    }

    /** The flags of commands that read or write keys: the nodes, and the token for keys. */
    static final class OfKeys extends ClientOptions {

        @Option(
                names = "--token",
                paramLabel = "TOKEN",
                description =
                        "The bearer token of the key-value API (default: $DYNAMO_API_TOKEN, or else"
                                + " $DYNAMO_SECRET).")
        private @Nullable String given;

        @Nullable String token() {
            return tokenOf(given, Credential.API_TOKEN, Credential.SECRET);
        }

        /** Like {@link #token}, but never a token from the environment. */
        @Nullable String givenToken() {
            return tokenOf(given);
        }

        KeyClient client() {
            return new CommandClient(urls, timeout, token()).forKeys(1);
        }

        /**
         * Returns a client that tries the next address even after a 503, until it has tried each
         * address.
         */
        KeyClient readingClient() {
            return new CommandClient(urls, timeout, token()).forKeys(urls.size());
        }

        /**
         * Returns a client for commands on many keys. It repeats requests for long enough to
         * outlast the restart of a node.
         */
        KeyClient patientClient() {
            return new CommandClient(urls, timeout, token()).forKeys(MAX_ATTEMPTS);
        }
    }

    /** The flag {@code --mode}. */
    static final class Mode {

        static final String SLOPPY_WARNING =
                "the response was sloppy despite --mode=strict: a strict read needs r + W > N, a"
                        + " strict write needs w + R > N and w >= W, and a cart is never strict.";

        @Option(
                names = "--mode",
                paramLabel = "MODE",
                description =
                        "strict: only the key's own replicas count toward R and W; sloppy:"
                                + " fallbacks count too (default: the nodes' setting).")
        private @Nullable String mode;

        boolean isStrict() {
            return "strict".equalsIgnoreCase(mode);
        }

        KeyQuery addTo(KeyQuery query) {
            return query.mode(mode);
        }
    }

    /** The option for the address of the dashboard. */
    static final class Dashboard {

        @Option(
                names = "--url",
                paramLabel = "URL",
                defaultValue = DASHBOARD,
                description = "The address of the dashboard (default: ${DEFAULT-VALUE}).")
        private String url = "";

        String url() {
            return url;
        }
    }

    /** The option for the secret that nodes require from commands that inspect or control them. */
    static final class Secret {

        @Option(
                names = "--token",
                paramLabel = "TOKEN",
                description = "The cluster's secret (default: $DYNAMO_SECRET).")
        private @Nullable String given;

        @Nullable String token() {
            return tokenOf(given, Credential.SECRET);
        }
    }

    /**
     * Returns the given token, or else the value of the first credential whose variable is set, or
     * else of the first one that has a file in a {@code configtree:}. An empty variable counts as
     * not set, as it does for a server. Picocli cannot read the variable itself, because it would
     * replace a {@code ${NAME}} in the token.
     */
    private static @Nullable String tokenOf(@Nullable String given, Credential... credentials) {
        if (given != null) {
            Settings.requirePrintable("--token", given);
            return given;
        }
        for (Credential credential : credentials) {
            String value = System.getenv(credential.variable());
            if (value != null && !value.isBlank()) {
                Settings.requirePrintable(credential.variable(), value);
                return value;
            }
        }
        String imports = System.getenv().getOrDefault(ConfigTrees.VARIABLE, "");
        for (Credential credential : credentials) {
            String value =
                    imports.isBlank() ? null : ConfigTrees.read(imports, credential.property());
            if (value != null) {
                Settings.requirePrintable(credential.property(), value);
                return value;
            }
        }
        return null;
    }
}
