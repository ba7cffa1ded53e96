package dev.minidynamo.config;

import org.springframework.boot.context.config.ConfigDataLocation;
import org.springframework.boot.context.config.ConfigDataLocationResolver;
import org.springframework.boot.context.config.ConfigDataLocationResolverContext;
import org.springframework.boot.context.config.ConfigDataResource;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

import java.io.File;
import java.nio.file.Files;
import java.util.List;

/**
 * Explains the slips in a location of settings that Spring Boot would answer with a stack trace.
 * Spring asks this resolver about each location, also about one that a file imports. It resolves
 * none of them.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ConfigLocationCheck implements ConfigDataLocationResolver<ConfigDataResource> {

    @Override
    public boolean isResolvable(
            ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        for (ConfigDataLocation one : location.split()) {
            if (one.hasPrefix(ConfigTrees.PREFIX)) {
                checkTree(one.getNonPrefixedValue(ConfigTrees.PREFIX));
            } else {
                checkFolder(one.getNonPrefixedValue("file:"));
            }
        }
        return false;
    }

    private static void checkTree(String path) {
        if (!path.endsWith("/")) {
            throw new CommandException(
                    "the location %s%s must end with a slash.".formatted(ConfigTrees.PREFIX, path));
        }
        for (File folder : ConfigTrees.folders(path)) {
            requireTarget(folder);
            File[] entries = folder.listFiles();
            for (File entry : entries == null ? new File[0] : entries) {
                // Spring reads the other files only if a setting asks for them.
                if (entry.getName().startsWith("dynamo")) {
                    requireTarget(entry);
                }
            }
        }
    }

    private static void requireTarget(File file) {
        if (Files.isSymbolicLink(file.toPath()) && !file.exists()) {
            throw new CommandException(
                    file + " is a link to a file or folder that does not exist.");
        }
    }

    private static void checkFolder(String path) {
        if (!path.endsWith("/")
                && !path.endsWith(File.separator)
                && new File(path).isDirectory()
                && !path.matches("(?i).*\\.(ya?ml|properties|xml)")) {
            throw new CommandException(
                    "the location %s is a folder. For a folder with files such as dynamo.secret, write %s%s/; for a folder with an application.yaml, add the slash."
                            .formatted(path, ConfigTrees.PREFIX, path));
        }
    }

    @Override
    public List<ConfigDataResource> resolve(
            ConfigDataLocationResolverContext context, ConfigDataLocation location) {
        return List.of();
    }
}
