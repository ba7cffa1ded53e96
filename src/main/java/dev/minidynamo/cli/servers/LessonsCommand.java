package dev.minidynamo.cli.servers;

import dev.minidynamo.cli.setup.SpringApplicationSetup;
import dev.minidynamo.dashboard.SecurityHeadersFilter;
import dev.minidynamo.dashboard.gate.DashboardServerConfiguration;
import dev.minidynamo.dashboard.process.ControlAccessFilter;
import dev.minidynamo.server.config.CommandLineFlags;
import dev.minidynamo.server.config.Settings;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpStatus;
import org.springframework.web.servlet.config.annotation.ViewControllerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

import picocli.CommandLine.Command;

import java.util.List;

/** {@code simulate}: serves the lessons, without a dashboard or nodes. */
@Command(
        name = "simulate",
        description =
                "Serves the lessons about the Dynamo paper. They show a simulated cluster, event by"
                        + " event, forwards and backwards. Starts no nodes.")
final class LessonsCommand extends AbstractServerCommand {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @ComponentScan("dev.minidynamo.teaching.web.lessons")
    @Import({
        CommonConfiguration.class,
        SecurityHeadersFilter.class,
        DashboardServerConfiguration.class
    })
    static class Application implements WebMvcConfigurer {

        @Bean
        ControlAccessFilter controlAccessFilter(Settings settings, Environment environment) {
            return DashboardCommand.accessFilter(settings, environment, List.of());
        }

        @Override
        public void addViewControllers(ViewControllerRegistry registry) {
            registry.addRedirectViewController("/", "simulate").setStatusCode(HttpStatus.FOUND);
        }
    }

    @Override
    void start(CommandLineFlags flags) {
        ApplicationContext context =
                SpringApplicationSetup.run(
                        Application.class,
                        flags,
                        (settings, application) -> {
                            DashboardCommand.listen(settings, "the time machine", application);
                            return null;
                        });
        System.out.println("Lessons: " + DashboardCommand.url(context) + "/simulate");
    }
}
