package dev.minidynamo.cli.launch;

import dev.minidynamo.server.config.SecretSanitizer;
import dev.minidynamo.server.config.Settings;

import io.micrometer.core.instrument.config.MeterFilter;

import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The beans that every kind of process has. */
@Configuration(proxyBeanMethods = false)
class CommonConfiguration {

    /** Removes a label that Spring Boot adds to metrics: a class name, which may change. */
    @Bean
    MeterFilter withoutMainClassLabel() {
        return MeterFilter.ignoreTags("main.application.class");
    }

    @Bean
    SecretSanitizer secretSanitizer(Settings settings) {
        return new SecretSanitizer(settings);
    }
}
