package dev.minidynamo.app.environment;

import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.CredentialCheck;
import dev.minidynamo.config.EmptyVariables;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.SettingsBinder;
import dev.minidynamo.config.UnknownSettingsCheck;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Where a setting gets its value, and the steps that prepare Spring's environment.
 *
 * <h2>Which source wins</h2>
 *
 * <p>The first of these sources that has a property decides its value.
 *
 * <ol>
 *   <li>Values that a step derives from the sources below, such as a path with its {@code ~}
 *       expanded, or {@code server.port} from {@code --listen}.
 *   <li>The command line. {@link CommandLineFlags} turns {@code --sync} into {@code dynamo.sync}.
 *   <li>The JSON in the variable {@code SPRING_APPLICATION_JSON}.
 *   <li>Java's system properties, such as {@code -Ddynamo.sync}.
 *   <li>Environment variables, such as {@code DYNAMO_SYNC}.
 *   <li>The user's {@code application.yaml}.
 *   <li>The jar's {@code application.properties}.
 *   <li>Defaults that a step adds, such as those of the container image.
 *   <li>{@code nodes.json}, or the {@code DefaultCluster} in its place. It has only the fields that
 *       describe the cluster: for example, its field {@code n} is the property {@code dynamo.n}.
 *   <li>The defaults in the record {@link Settings}, or Spring Boot's own defaults.
 * </ol>
 *
 * <p>An empty variable counts as not set ({@link EmptyVariables}). In any other source, an empty
 * value selects a setting's default, but an empty credential ends the start ({@link
 * CredentialCheck}).
 *
 * <h2>What a node inherits</h2>
 *
 * <p>A node that a dashboard or an agent starts runs all steps itself. It gets its parent's
 * variables, reads the same files, and gets most of its parent's flags ({@link
 * CommandLineFlags#inherited}) and system properties ({@code InheritedSystemProperties}). {@code
 * NodeArguments} adds the flags that the parent has decided, such as {@code --id}, {@code --config}
 * and {@code --data-dir}. Only through these flags do the parent's steps affect the node.
 *
 * <h2>The order of the steps</h2>
 *
 * <ol>
 *   <li>{@link BeforeFiles} runs. Spring Boot finds it, and the next step, in {@code
 *       spring.factories}.
 *   <li>Spring Boot reads {@code application.yaml}, runs {@link AfterFiles}, and opens the log.
 *   <li>{@code ServerProgram} calls {@link #beforeBeans}, which creates the {@link Settings}.
 *   <li>The program's {@code prepare} runs those of the following steps that it needs:
 *       <ol>
 *         <li>{@code NodesFile.read} adds {@code nodes.json}.
 *         <li>{@link ApiProperties#applyTo} removes the properties that a node ignores. It must
 *             follow {@link #beforeBeans}, which warns of these properties while they are still
 *             there.
 *         <li>{@link ListenAddressResolver#set} sets the server's address.
 *       </ol>
 * </ol>
 */
public final class EnvironmentSteps {

    private EnvironmentSteps() {}

    /**
     * Removes empty variables, and expands a path such as {@code
     * --spring.config.location=~/dynamo.yaml}.
     */
    @Order(Ordered.HIGHEST_PRECEDENCE)
    static final class BeforeFiles implements EnvironmentPostProcessor {
        @Override
        public void postProcessEnvironment(ConfigurableEnvironment env, SpringApplication app) {
            EmptyVariables.removeFrom(env);
            override(env, "home paths", HomePathProperties.expanded(env));
        }
    }

    /** Adds the jar's defaults, and expands the paths that the files contain. */
    static final class AfterFiles implements EnvironmentPostProcessor {
        @Override
        public void postProcessEnvironment(ConfigurableEnvironment env, SpringApplication app) {
            ProductDefaults.addIfMissing(env);
            override(env, "home paths in files", HomePathProperties.expanded(env));
        }
    }

    /**
     * Reads and checks the settings, and adapts Spring Boot's properties to them. Passes a warning
     * to {@code log} for each property that is unknown or has no effect.
     */
    public static Settings beforeBeans(
            ConfigurableEnvironment env,
            CommandLineFlags flags,
            boolean wholeCluster,
            Consumer<String> log) {
        // Read the settings.
        CredentialCheck.check(env);
        List<String> warnings = new ArrayList<>(UnknownSettingsCheck.check(env));
        addDefaults(env, "image", ImageDefaults.of(env, flags, wholeCluster));
        Settings settings = SettingsBinder.bind(env, Settings.class);

        // Warn of mistakes, and remove the properties that the server cannot obey.
        warnings.addAll(ListenAddressResolver.ignoreForeignPorts(env));
        warnings.addAll(SettingWarnings.ofRisks(env));
        warnings.addAll(SettingWarnings.ofUnused(settings, env));
        warnings.addAll(HealthGroups.unknownComponents(env));
        warnings.addAll(IgnoredProperties.remove(settings, env));
        if (!settings.supervised()) { // otherwise the parent process has shown the warnings
            warnings.forEach(log);
        }

        // Add what this kind of process needs.
        addDefaults(env, "health groups", HealthGroups.validation(env));
        override(env, "probes", HealthGroups.probes(env, /* node= */ !settings.id().isEmpty()));
        return settings;
    }

    /** Adds values that win over all other sources. */
    static void override(ConfigurableEnvironment env, String name, Map<String, Object> values) {
        if (!values.isEmpty()) {
            env.getPropertySources().addFirst(new MapPropertySource(name, values));
        }
    }

    /** Adds values that apply only if no other source has the property. */
    static void addDefaults(ConfigurableEnvironment env, String name, Map<String, Object> values) {
        if (!values.isEmpty()) {
            env.getPropertySources().addLast(new MapPropertySource(name, values));
        }
    }
}
