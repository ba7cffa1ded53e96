package dev.minidynamo.server.config;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

import java.util.regex.Pattern;

/**
 * Hides the secrets, the API token and other credentials in {@code /actuator/env} and {@code
 * /actuator/configprops}, even if the user lets these show values.
 */
public final class SecretSanitizer implements SanitizingFunction {

    private static final Pattern CONFIDENTIAL_NAME = Pattern.compile("(?i)secret|token|password");

    /** A private key in PEM, a URL with a password, or an option as in JAVA_TOOL_OPTIONS. */
    private static final Pattern CONFIDENTIAL_VALUE =
            Pattern.compile("PRIVATE KEY-----|://[^/\\s:]*:[^/\\s]*@|(?i:secret|token|password)=");

    private static final SanitizingFunction BY_SPRING_BOOT =
            SanitizingFunction.sanitizeValue()
                    .ifLikelyCredential()
                    .ifLikelySensitiveProperty()
                    .ifVcapServices();

    private final Settings settings;

    public SecretSanitizer(Settings settings) {
        this.settings = settings;
    }

    @Override
    public SanitizableData apply(SanitizableData data) {
        String value = String.valueOf(data.getValue());
        boolean confidential =
                CONFIDENTIAL_NAME.matcher(data.getKey()).find()
                        || CONFIDENTIAL_VALUE.matcher(value).find()
                        || settings.confidential().stream().anyMatch(value::contains);
        return confidential ? data.withSanitizedValue() : BY_SPRING_BOOT.applyUnlessFiltered(data);
    }
}
