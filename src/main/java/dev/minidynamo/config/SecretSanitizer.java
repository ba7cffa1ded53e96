package dev.minidynamo.config;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

import java.util.regex.Pattern;

/**
 * Hides the secrets, the API token and other credentials in {@code /actuator/env} and {@code
 * /actuator/configprops}, even if the user lets these show values.
 */
public final class SecretSanitizer implements SanitizingFunction {

    private static final Pattern CONFIDENTIAL_NAME = Pattern.compile("(?i)secret|token|password");

    /**
     * Matches a private key in PEM, a URL with a password, or an option that sets a secret, as
     * JAVA_TOOL_OPTIONS may contain.
     */
    private static final Pattern CONFIDENTIAL_VALUE =
            Pattern.compile("PRIVATE KEY-----|://[^/\\s:]*:[^/\\s]*@|(?i:secret|token|password)=");

    /**
     * Matches a file that is given inline, such as a key store. With {@code base64:${STORE}}, the
     * variable's own value lacks the prefix {@code base64:}. So the pattern also matches how PKCS
     * #12, JKS, JCEKS and PEM files begin in Base64.
     */
    private static final Pattern INLINE_FILE =
            Pattern.compile("base64:|(?:MI|/u3\\+7Q|zs7Ozg|LS0tLS1)[A-Za-z0-9+/]{50}");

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
                        || INLINE_FILE.matcher(value).find()
                        || settings.confidential().stream().anyMatch(value::contains);
        return confidential ? data.withSanitizedValue() : BY_SPRING_BOOT.applyUnlessFiltered(data);
    }
}
