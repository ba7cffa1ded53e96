package dev.minidynamo.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.boot.env.ConfigTreePropertySource.Option;

import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Folders with one file for each setting, as Docker and Kubernetes mount their secrets. */
public final class ConfigTrees {

    /** The variable that names such folders. */
    public static final String VARIABLE = "SPRING_CONFIG_IMPORT";

    static final String PREFIX = "configtree:";

    private ConfigTrees() {}

    /**
     * Reads a setting as a server would. The commands use this, as they run without Spring. Returns
     * null if no folder has its file.
     *
     * @param imports the value of {@link #VARIABLE}
     */
    public static @Nullable String read(String imports, String setting) {
        String last = null;
        for (ConfigDataLocation location : locationsIn(imports)) {
            if (location.hasPrefix(PREFIX)) {
                for (File folder : folders(location.getNonPrefixedValue(PREFIX))) {
                    String value = folder.isDirectory() ? read(folder, setting) : null;
                    last = value == null ? last : value;
                }
            }
        }
        return last;
    }

    private static @Nullable String read(File folder, String setting) {
        try {
            Object value =
                    new ConfigTreePropertySource(
                                    setting, folder.toPath(), Option.AUTO_TRIM_TRAILING_NEW_LINE)
                            .getProperty(setting);
            return value == null ? null : value.toString();
        } catch (IllegalStateException unreadable) {
            throw new CommandException(
                    "%s cannot be read from %s, which %s names."
                            .formatted(setting, folder, VARIABLE));
        }
    }

    /** Splits the value of a property such as {@code spring.config.import}. */
    static List<ConfigDataLocation> locationsIn(String list) {
        return Stream.of(list.split("[,;]"))
                .map(String::strip)
                .filter(location -> !location.isEmpty() && !location.equals("optional:"))
                .map(ConfigDataLocation::of)
                .toList();
    }

    /** Returns the folder at a path or, if the path ends with a wildcard, the folders in it. */
    static List<File> folders(String path) {
        File folder = new File(path);
        if (!folder.getName().equals("*")) {
            return List.of(folder);
        }
        File parent = Objects.requireNonNullElse(folder.getParentFile(), new File("."));
        File[] inside = parent.listFiles(File::isDirectory);
        return inside == null ? List.of() : Stream.of(inside).sorted().toList();
    }
}
