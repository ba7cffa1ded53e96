package dev.minidynamo.app.setup;

import dev.minidynamo.api.BuildVersion;
import dev.minidynamo.config.SecretSanitizer;
import dev.minidynamo.config.Settings;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.config.MeterFilter;

import org.springframework.boot.actuate.autoconfigure.info.ConditionalOnEnabledInfoContributor;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import java.util.Map;
import java.util.Objects;

/** The beans that every kind of process has. */
@Configuration(proxyBeanMethods = false)
@Import(HeapDumpFilter.class)
public class CommonConfiguration {

    /** Removes a label that Spring Boot adds to metrics: a class name, which may change. */
    @Bean
    MeterFilter withoutMainClassLabel() {
        return MeterFilter.ignoreTags("main.application.class");
    }

    /** Adds the commit to {@code /actuator/info}, in the place where Spring Boot shows it. */
    @Bean
    @ConditionalOnEnabledInfoContributor("git")
    InfoContributor commitInfo() {
        String commit = BuildVersion.ofThisProgram().commit();
        return info -> {
            if (commit != null) {
                info.withDetail("git", Map.of("commit", Map.of("id", commit)));
            }
        };
    }

    @Bean
    MeterBinder buildMetric() {
        BuildVersion build = BuildVersion.ofThisProgram();
        return registry ->
                Gauge.builder("dynamo.build.info", () -> 1)
                        .description("Always 1; the labels name the version of this process")
                        .tag("version", build.number())
                        .tag("commit", Objects.requireNonNullElse(build.commit(), ""))
                        .register(registry);
    }

    @Bean
    SecretSanitizer secretSanitizer(Settings settings) {
        return new SecretSanitizer(settings);
    }
}
