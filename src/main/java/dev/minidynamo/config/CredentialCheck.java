package dev.minidynamo.config;

import static org.springframework.core.env.StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.PlaceholderResolutionException;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Ends the start if the user has tried to set a credential, but the server would not ask for that
 * credential as it was typed. No error of this class contains a value.
 */
public final class CredentialCheck {

    private static final List<String> CREDENTIALS =
            List.of("dynamo.secret", "dynamo.other-secret", "dynamo.api-token");

    private static final String CREDENTIAL = "(other[^a-z]?)?secret|api[^a-z]?token";
    private static final String PREFIXED =
            "(spring.security.user.password|dynamo[^a-z]*((cluster|shared|admin|auth|access|bearer)[^a-z]?)?"
                    + ("(" + CREDENTIAL + "|token|password|api[^a-z]?key))");

    /** Excludes the variables that Kubernetes sets for a service such as dynamo-token-issuer. */
    private static final String NO_SERVICE = "(?!.*_(SERVICE_HOST|PORT)(_|$))";

    /** Matches the variables that are meant as a credential, and not those of other programs. */
    private static final Pattern VARIABLE =
            Pattern.compile("(?i)^" + NO_SERVICE + "[^a-z]*(file_+)?(mini.?)?" + PREFIXED);

    /**
     * Also matches a credential at a wrong level of a file, such as {@code secret} alone, but not
     * the logger of a class in {@code dev.minidynamo}.
     */
    private static final Pattern PROPERTY =
            Pattern.compile("(?is)^(?!logging\\.).*?" + PREFIXED + "|^(" + CREDENTIAL + ")$");

    /**
     * Matches a name and a value that result from a line in another syntax than that of its file.
     * For example, YAML reads {@code secret:x} below {@code dynamo:} as the value of {@code
     * dynamo}, and Spring calls the value {@code document} if a file has only such lines.
     */
    private static final Pattern MISREAD_LINE =
            Pattern.compile("(?is)(dynamo|document|export)=.*(secret|token).*");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[\\w.-]+}");

    /** Many images pass these variables to Java, but neither Java nor our image reads them. */
    private static final List<String> OPTION_VARIABLES =
            List.of("JAVA_OPTS", "JAVA_OPTIONS", "JVM_OPTS", "DYNAMO_OPTS");

    /** The clients of DynamoDB often get their key in this variable. */
    private static final String OF_DYNAMODB = "DYNAMO_SECRET_ACCESS_KEY";

    /** Matches the properties and variables that name the locations of settings. */
    private static final Pattern LOCATIONS =
            Pattern.compile("(?i)spring.config.(import|location|additional.?location)([_\\[].*)?");

    private CredentialCheck() {}

    /** A property whose name looks like that of a credential. */
    private record Attempt(String shownName, String value) {}

    /** Whether the name of a variable or a flag looks like that of a credential. */
    static boolean isCredential(String name) {
        return VARIABLE.matcher(name).find();
    }

    /** Throws a {@link CommandException} if a credential would be ignored or changed. */
    public static void check(ConfigurableEnvironment environment) {
        requireNoFolder(new File(environment.getProperty("user.dir"), "application.yaml"));
        Map<String, String> used = new HashMap<>();
        List<Attempt> unread = new ArrayList<>();
        List<ConfigDataLocation> locations = new ArrayList<>();
        for (PropertySource<?> source : environment.getPropertySources()) {
            if (!(source instanceof EnumerablePropertySource<?> listed)) {
                continue;
            }
            if (source instanceof ConfigTreePropertySource tree) {
                CREDENTIALS.forEach(
                        name -> requireNoFolder(tree.getSource().resolve(name).toFile()));
            }
            boolean variables = source instanceof SystemEnvironmentPropertySource;
            for (String name : listed.getPropertyNames()) {
                Matcher similar = (variables ? VARIABLE : PROPERTY).matcher(name);
                if (LOCATIONS.matcher(name).matches()) {
                    String list = environment.resolvePlaceholders("" + source.getProperty(name));
                    locations.addAll(ConfigTrees.locationsIn(list));
                } else if (similar.find() && !name.equals(OF_DYNAMODB)) {
                    String credential = readAs(name, source);
                    if (credential != null) {
                        used.computeIfAbsent(credential, _ -> text(name, source, environment));
                    } else {
                        // In a file, the rest of the name can be the value, as in "secret: {x}".
                        boolean whole = variables || similar.end() == name.length();
                        String shown = whole ? name : name.substring(0, similar.end()) + "...";
                        unread.add(new Attempt(shown, String.valueOf(source.getProperty(name))));
                    }
                } else if (source instanceof OriginTrackedMapPropertySource
                        && MISREAD_LINE.matcher(name + "=" + source.getProperty(name)).matches()) {
                    throw new CommandException(
                            "a file has a credential in a line that is not a setting; write"
                                    + " \"dynamo.secret: VALUE\", with a space after the colon.");
                }
            }
        }
        for (Attempt attempt : unread) {
            // A file may refer to such a name, as in "secret: ${DYNAMO_SECRET_VALUE}".
            if (!used.containsValue(attempt.value())) {
                throw new CommandException(
                        attempt.shownName()
                                + " looks like a credential, but would be ignored. Set the variable"
                                + " DYNAMO_SECRET or DYNAMO_API_TOKEN, or give dynamo.secret or"
                                + " dynamo.api-token one value in application.yaml, in quotes. To"
                                + " read the secret from the file /run/secrets/dynamo.secret, set"
                                + " SPRING_CONFIG_IMPORT=configtree:/run/secrets/.");
            }
        }
        checkOptionVariables(environment, used.keySet());
        locations.forEach(location -> requireReadAsTree(location, used.keySet()));
    }

    /**
     * Without {@code configtree:}, Spring looks only for an {@code application.yaml} in a folder.
     */
    private static void requireReadAsTree(ConfigDataLocation location, Set<String> used) {
        String path = location.getNonPrefixedValue("file:");
        for (File folder : ConfigTrees.folders(path)) {
            for (String credential : CREDENTIALS) {
                if (!used.contains(credential) && new File(folder, credential).exists()) {
                    throw new CommandException(
                            "the file %s would be ignored; to read it, set %s=%s%s"
                                    .formatted(
                                            new File(folder, credential),
                                            ConfigTrees.VARIABLE,
                                            ConfigTrees.PREFIX,
                                            path));
                }
            }
        }
    }

    /** Docker mounts an empty folder in place of a file that does not exist. */
    private static void requireNoFolder(File file) {
        if (file.isDirectory()) {
            throw new CommandException(
                    file
                            + " is a folder, but must be a file; check that the source of its mount"
                            + " exists.");
        }
    }

    private static void checkOptionVariables(
            ConfigurableEnvironment environment, Set<String> used) {
        PropertySource<?> variables =
                environment.getPropertySources().get(SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
        for (String variable : OPTION_VARIABLES) {
            String options =
                    variables == null ? "" : String.valueOf(variables.getProperty(variable));
            for (String credential : CREDENTIALS) {
                if (options.contains(credential + "=") && !used.contains(credential)) {
                    throw new CommandException(
                            "%s sets %s, but Java does not read this variable; set DYNAMO_SECRET or DYNAMO_API_TOKEN instead."
                                    .formatted(variable, credential));
                }
            }
        }
    }

    /** Returns the credential for which Spring takes a name in this source, or null. */
    private static @Nullable String readAs(String name, PropertySource<?> source) {
        Map<String, Object> alone = Map.of(name, "");
        ConfigurationPropertySource spring =
                Objects.requireNonNull(
                        ConfigurationPropertySource.from(
                                source instanceof SystemEnvironmentPropertySource
                                        ? new SystemEnvironmentPropertySource(
                                                source.getName(), alone)
                                        : new MapPropertySource(source.getName(), alone)));
        for (String credential : CREDENTIALS) {
            if (spring.getConfigurationProperty(ConfigurationPropertyName.of(credential)) != null) {
                return credential;
            }
        }
        return null;
    }

    /** Returns the value that the server will require. YAML reads 0123 as 83, and on as true. */
    private static String text(
            String name, PropertySource<?> source, ConfigurableEnvironment environment) {
        String text =
                source.getProperty(name) instanceof CharSequence typed ? typed.toString() : "";
        if (!SettingsBinder.isPlainText(source)) {
            text = resolved(name, text, source, environment);
        }
        if (text.isBlank()) {
            throw new CommandException(
                    name + " is empty or is not text; put its value in quotes, or remove it.");
        }
        return text;
    }

    /**
     * Replaces the placeholders in a value. Outside YAML and properties files, only a whole value
     * can be a placeholder, because a generated secret may contain one by chance.
     */
    private static String resolved(
            String name,
            String text,
            PropertySource<?> source,
            ConfigurableEnvironment environment) {
        try {
            String resolved = environment.resolveRequiredPlaceholders(text);
            if (resolved.equals(text)
                    || source instanceof OriginTrackedMapPropertySource
                    || PLACEHOLDER.matcher(text).matches()) {
                return resolved;
            }
        } catch (PlaceholderResolutionException e) {
            // In any other case, the name that the exception shows is a part of the credential.
            if (text.equals("${" + e.getPlaceholder() + "}")) {
                throw e;
            }
        }
        throw new CommandException(
                name
                        + " contains a ${...} that cannot be replaced; set the variable that it"
                        + " names, or choose a value without these characters.");
    }
}
