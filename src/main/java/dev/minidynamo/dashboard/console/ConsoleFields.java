package dev.minidynamo.dashboard.console;

import static java.util.Objects.requireNonNullElse;

import dev.minidynamo.api.EncodedKey;
import dev.minidynamo.dashboard.cluster.ClusterSnapshot;
import dev.minidynamo.dashboard.cluster.NodeSnapshot;
import dev.minidynamo.store.model.ClusterConfig;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * The fields of a console's form, in groups that Spring binds one by one. Each field may be
 * missing.
 */
public record ConsoleFields(
        ConsoleTarget target,
        Entry entry,
        Kept kept,
        Condition condition,
        Confirmation confirmation) {

    /**
     * What the user has entered besides the {@link ConsoleTarget}.
     *
     * @param valueRequired whether a put of an empty value is refused. The pages set this flag,
     *     because an empty field Value need not be intended: the field is also empty after a Get
     */
    public record Entry(
            @Nullable String operation,
            @Nullable String value,
            @Nullable String format,
            @Nullable Boolean valueRequired) {

        static Entry ofValue(@Nullable String value) {
            return new Entry(null, value, null, null);
        }
    }

    /**
     * The context, content type and expiry that a write takes over from an earlier read.
     *
     * @param contextOf the encoded key that was read
     */
    public record Kept(
            @Nullable String contextOf,
            @Nullable String context,
            @Nullable String keptType,
            @Nullable Long keptExpiry) {

        static final Kept NOTHING = new Kept(null, null, null, null);

        private Kept forKey(EncodedKey key) {
            return contextOf == null || contextOf.equals(key.encoded()) ? this : NOTHING;
        }

        private KeptMetadata metadata() {
            return new KeptMetadata(
                    requireNonNullElse(keptType, ""), requireNonNullElse(keptExpiry, 0L));
        }
    }

    /** The fields of a {@link LastGet}. */
    public record Condition(
            @Nullable String seenOf, @Nullable String seen, @Nullable Boolean ifUnchanged) {

        static final Condition NONE = new Condition(null, null, null);

        private LastGet lastGet() {
            return new LastGet(
                    requireNonNullElse(seenOf, ""),
                    new SeenVersion(requireNonNullElse(seen, "")),
                    Boolean.TRUE.equals(ifUnchanged));
        }
    }

    /**
     * The fields that determine whether the user is asked a {@link ConsoleQuestion}.
     *
     * @param filledKey the encoded key that the page has entered into the field Key
     * @param confirm present if the user has confirmed the question
     */
    public record Confirmation(@Nullable String filledKey, @Nullable String confirm) {

        static final Confirmation NONE = new Confirmation(null, null);
    }

    /** Returns the fields of a console that was opened by a link with a key and a value. */
    public static ConsoleFields ofLink(ConsoleTarget target, @Nullable String value) {
        return new ConsoleFields(
                target.onlyKey(),
                Entry.ofValue(value),
                Kept.NOTHING,
                Condition.NONE,
                Confirmation.NONE);
    }

    /**
     * Returns the fields of a console that is reloaded after a request. It keeps its target and its
     * condition.
     */
    public static ConsoleFields afterRequest(ConsoleTarget target, Condition condition) {
        return new ConsoleFields(
                target, Entry.ofValue(null), Kept.NOTHING, condition, Confirmation.NONE);
    }

    /**
     * Whether the field Key still has the key that the page has filled in, so the user has not
     * typed it.
     */
    public boolean hasFilledKey() {
        return target.encodedKey().encoded().equals(confirmation.filledKey);
    }

    /** Returns the request, with defaults for the missing fields. */
    public ConsoleForm request(ClusterSnapshot cluster) {
        ClusterConfig config = cluster.config();
        EncodedKey key = target.encodedKey();
        Kept ofKey = kept.forKey(key);
        return new ConsoleForm(
                requireNonNullElse(entry.operation, "get").toLowerCase(Locale.ROOT),
                requireNonNullElse(target.node(), firstRunningNode(cluster)),
                key,
                // HTML forms end each line with \r\n, the console's script with \n.
                requireNonNullElse(entry.value, "").replace("\r\n", "\n"),
                ConsoleValueFormat.of(requireNonNullElse(entry.format, "text")),
                requireNonNullElse(target.r(), String.valueOf(config.r())),
                requireNonNullElse(target.w(), String.valueOf(config.w())),
                requireNonNullElse(target.mode(), cluster.mode()),
                requireNonNullElse(ofKey.context, "").strip(),
                ofKey.metadata(),
                Boolean.TRUE.equals(entry.valueRequired),
                condition.lastGet());
    }

    private static String firstRunningNode(ClusterSnapshot cluster) {
        return cluster.running()
                .map(NodeSnapshot::id)
                .findFirst()
                .orElse(cluster.config().ids().getFirst().value());
    }
}
