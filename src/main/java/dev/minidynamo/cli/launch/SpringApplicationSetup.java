package dev.minidynamo.cli.launch;

import dev.minidynamo.server.config.CommandLineFlags;
import dev.minidynamo.server.config.SecretSanitizer;
import dev.minidynamo.server.config.Settings;
import dev.minidynamo.server.config.SettingsBinder;
import dev.minidynamo.server.config.UnknownSettingsCheck;

import io.micrometer.core.instrument.config.MeterFilter;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import java.util.ArrayList;
import java.util.List;

/**
 * Prepares a Spring application before its beans are created: reads and checks the {@link
 * Settings}, and registers the beans that depend on the command. Errors then end the start early,
 * in one sentence.
 */
@FunctionalInterface
interface SpringApplicationSetup {

    Logger LOG = LoggerFactory.getLogger(SpringApplicationSetup.class);

    void prepare(Settings settings, GenericApplicationContext context);

    /** Starts a Spring application with the flags as properties, after {@code setup} has run. */
    static ApplicationContext run(
            Class<?> application, CommandLineFlags flags, SpringApplicationSetup setup) {
        SpringApplication spring = new SpringApplication(application);
        spring.addInitializers(setup::initialize);
        return spring.run(flags.asSpringArguments());
    }

    /** Prepares an application with this setup. */
    default void initialize(ConfigurableApplicationContext application) {
        GenericApplicationContext context = (GenericApplicationContext) application;
        List<String> warnings =
                new ArrayList<>(UnknownSettingsCheck.check(context.getEnvironment()));
        Settings settings = SettingsBinder.bind(context.getEnvironment(), Settings.class);
        SecretLogFilter.install(settings);
        context.getBeanFactory().registerSingleton("settings", settings);
        warnings.addAll(ListenAddressResolver.ignoreForeignPorts(context.getEnvironment()));
        String[] visible = ProcessHandle.current().info().arguments().orElse(new String[0]);
        warnings.addAll(SettingWarnings.of(context.getEnvironment(), List.of(visible)));
        if (!settings.supervised()) { // otherwise the parent process has shown them
            warnings.forEach(LOG::warn);
        }
        // Removes a label that Spring Boot adds to metrics: a class name, which may change.
        context.registerBean(
                MeterFilter.class, () -> MeterFilter.ignoreTags("main.application.class"));
        context.registerBean(SecretSanitizer.class, () -> new SecretSanitizer(settings));
        prepare(settings, context);
    }
}
