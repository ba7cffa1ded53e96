package dev.minidynamo.client;

import com.fasterxml.jackson.annotation.JsonInclude;

import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.json.JsonMapper;

import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/**
 * A key and its value, as a line of JSON in an export. Binary keys are in {@code keyEncoded} and
 * binary values in {@code valueBase64}. If the key has several values, they are in {@code values}.
 * Each of them has its own value, content type and expiry time.
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ExportRecord(
        @Nullable String key,
        @Nullable String keyEncoded,
        @Nullable String value,
        @JsonDeserialize(using = AnyBase64.class) byte @Nullable [] valueBase64,
        @Nullable String contentType,
        @Nullable Long expiresAtMillis,
        @Nullable List<ExportRecord> values) {

    /** The response header with the time at which a value expires. */
    public static final String EXPIRES = "Dynamo-Expires";

    private static final String NO_TYPE = "application/octet-stream";

    /** Reads Base64 in the standard and the URL-safe alphabet, with or without padding. */
    static final class AnyBase64 extends ValueDeserializer<byte[]> {

        @Override
        public byte[] deserialize(JsonParser parser, DeserializationContext context) {
            String text = parser.getString();
            String urlSafe = text.replace('+', '-').replace('/', '_').replaceAll("\\s", "");
            try {
                return Base64.getUrlDecoder().decode(urlSafe);
            } catch (IllegalArgumentException e) {
                throw context.weirdStringException(text, byte[].class, "no Base64");
            }
        }
    }

    public ExportRecord {
        contentType = NO_TYPE.equals(contentType) ? null : contentType;
    }

    /** Creates the line for a key from a node's answer. */
    static ExportRecord of(String keyEncoded, NodeClient.Response response) {
        String bytes = UriUtils.decode(keyEncoded, StandardCharsets.ISO_8859_1);
        String key = SiblingValue.text(bytes.getBytes(StandardCharsets.ISO_8859_1));
        String encodedIfBinary = key == null ? keyEncoded : null;
        if (response.status() == HttpURLConnection.HTTP_MULT_CHOICE) {
            ExportRecord siblings =
                    JsonMapper.shared().readValue(response.bytes(), ExportRecord.class);
            return new ExportRecord(key, encodedIfBinary, null, null, null, null, siblings.values);
        }
        String value = SiblingValue.text(response.bytes());
        String expires = response.header(EXPIRES);
        return new ExportRecord(
                key,
                encodedIfBinary,
                value,
                value == null ? response.bytes() : null,
                response.header("Content-Type"),
                expires == null ? null : Long.valueOf(expires),
                null);
    }
}
