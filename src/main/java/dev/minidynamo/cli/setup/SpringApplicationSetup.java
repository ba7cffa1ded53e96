package dev.minidynamo.cli.setup;

import dev.minidynamo.server.config.CommandException;
import dev.minidynamo.server.config.CommandLineFlags;
import dev.minidynamo.server.config.Settings;
import dev.minidynamo.server.config.SettingsBinder;
import dev.minidynamo.server.config.UnknownSettingsCheck;
import dev.minidynamo.server.runtime.ServerProcess;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import java.util.ArrayList;
import java.util.List;

/**
 * Prepares a Spring application before its beans are created: reads and checks the {@link
 * Settings}, chooses the port, and opens the data folder or starts the nodes. Errors then end the
 * start early, in one sentence. The configuration class of each kind of process declares the
 * results as beans.
 */
@FunctionalInterface
public interface SpringApplicationSetup {

    Logger LOG = LoggerFactory.getLogger(SpringApplicationSetup.class);

    /** Returns the results, which become the bean {@code startup}, or null if there are none. */
    @Nullable Record prepare(Settings settings, GenericApplicationContext context);

    /** Starts a Spring application with the flags as properties, after {@code setup} has run. */
    static ApplicationContext run(
            Class<?> application, CommandLineFlags flags, SpringApplicationSetup setup) {
        return run(new SpringApplication(application), flags, /* wholeCluster= */ false, setup);
    }

    /**
     * Does the same for an application with any sources.
     *
     * @param wholeCluster whether the process may run a whole cluster, which has other defaults
     */
    static ApplicationContext run(
            SpringApplication spring,
            CommandLineFlags flags,
            boolean wholeCluster,
            SpringApplicationSetup setup) {
        spring.addInitializers(context -> {
            if (!(context instanceof ServletWebServerApplicationContext)) {
                throw new CommandException(
                        "spring.main.web-application-type would switch off the web server; remove"
                                + " it.");
            }
            ImageDefaults.addTo(context.getEnvironment(), flags, wholeCluster);
            setup.initialize(context);
        });
        return spring.run(flags.asSpringArguments());
    }

    /** Prepares an application with this setup. */
    default void initialize(ConfigurableApplicationContext application) {
        GenericApplicationContext context = (GenericApplicationContext) application;
        List<String> warnings =
                new ArrayList<>(UnknownSettingsCheck.check(context.getEnvironment()));
        Settings settings = SettingsBinder.bind(context.getEnvironment(), Settings.class);
        SecretLogFilter.install(settings);
        HealthGroups.allowComponentsOfOtherProcesses(context.getEnvironment());
        context.getBeanFactory().registerSingleton("settings", settings);
        if (!context.containsBean("serverProcess")) {
            context.getBeanFactory().registerSingleton("serverProcess", ServerProcess.JVM);
        }
        warnings.addAll(ListenAddressResolver.ignoreForeignPorts(context.getEnvironment()));
        String[] visible = ProcessHandle.current().info().arguments().orElse(new String[0]);
        warnings.addAll(SettingWarnings.of(context.getEnvironment(), List.of(visible)));
        warnings.addAll(SettingWarnings.ofUnused(settings, context.getEnvironment()));
        warnings.addAll(HealthGroups.unknownComponents(context.getEnvironment()));
        warnings.addAll(IgnoredProperties.remove(settings, context.getEnvironment()));
        if (!settings.supervised()) { // otherwise the parent process has shown them
            warnings.forEach(LOG::warn);
        }
        Record startup = prepare(settings, context);
        // Only now, so that the nodes which this process starts get the groups as they were given.
        HealthGroups.keepProbes(context.getEnvironment(), settings.id().isEmpty());
        if (startup != null) {
            context.getBeanFactory().registerSingleton("startup", startup);
        }
    }
}
