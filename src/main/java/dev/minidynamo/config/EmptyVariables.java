package dev.minidynamo.config;

import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Makes an empty environment variable mean "not set", because Docker Compose passes an empty value
 * for a variable that is not set. Spring would let the empty value hide the sources below it. This
 * includes Spring Boot's properties: an empty {@code SPRING_PROFILES_ACTIVE} would switch off the
 * profile that has the secret.
 */
public final class EmptyVariables {

    private static final Pattern SETTING =
            Pattern.compile("(?i)(" + String.join("|", CommandLineFlags.PREFIXES) + ")[._]");

    private EmptyVariables() {}

    public static void removeFrom(ConfigurableEnvironment environment) {
        String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        if (environment.getPropertySources().get(name)
                instanceof SystemEnvironmentPropertySource variables) {
            Map<String, Object> kept = new LinkedHashMap<>(variables.getSource());
            if (kept.entrySet()
                    .removeIf(each -> isEmpty(each.getKey(), each.getValue().toString()))) {
                environment
                        .getPropertySources()
                        .replace(name, new SystemEnvironmentPropertySource(name, kept));
            }
        }
    }

    /** A credential that consists of spaces stays, so that {@link CredentialCheck} refuses it. */
    private static boolean isEmpty(String name, String value) {
        return CredentialCheck.isCredential(name)
                ? value.isEmpty()
                : value.isBlank() && SETTING.matcher(name).lookingAt();
    }
}
