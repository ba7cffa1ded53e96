package dev.minidynamo.system.hosted;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringApplicationHook;
import org.springframework.boot.SpringApplicationRunListener;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.web.context.support.StandardServletEnvironment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Isolates a Spring application from the state that the whole JVM shares, such as system properties
 * and the configuration of logging.
 */
final class HostedSpring implements SpringApplicationHook {

    // Each start and stop of an application would reset Logback, which would lose log lines of the
    // other applications. So one application without beans configures Logback once, and never
    // stops.
    static {
        SpringApplication logging = new SpringApplication(Object.class);
        logging.setWebApplicationType(WebApplicationType.NONE);
        logging.setRegisterShutdownHook(false);
        logging.setEnvironment(new OwnEnvironment(Map.of()));
        logging.run();
    }

    private final Map<String, String> variables;
    private final ApplicationContextInitializer<ConfigurableApplicationContext> initializer;

    /**
     * Creates the hook for one application.
     *
     * @param initializer runs before the program's own initializers
     */
    HostedSpring(
            Map<String, String> variables,
            ApplicationContextInitializer<ConfigurableApplicationContext> initializer) {
        this.variables = variables;
        this.initializer = initializer;
    }

    @Override
    public SpringApplicationRunListener getRunListener(SpringApplication application) {
        application.setRegisterShutdownHook(false);
        application.setEnvironment(new OwnEnvironment(variables));
        application.setDefaultProperties(Map.of("management.metrics.use-global-registry", false));
        application.setListeners(
                application.getListeners().stream()
                        .filter(listener -> !(listener instanceof LoggingApplicationListener))
                        .toList());
        List<ApplicationContextInitializer<?>> initializers = new ArrayList<>(List.of(initializer));
        initializers.addAll(application.getInitializers());
        application.setInitializers(initializers);
        return new SpringApplicationRunListener() {};
    }

    /**
     * A Spring environment with only the given variables, and without the system properties of the
     * tests' JVM.
     */
    private static final class OwnEnvironment extends StandardServletEnvironment {

        private final Map<String, Object> variables;

        OwnEnvironment(Map<String, String> variables) {
            this.variables = Map.copyOf(variables);
            getPropertySources()
                    .replace(
                            SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                            new SystemEnvironmentPropertySource(
                                    SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, this.variables));
        }

        @Override
        public Map<String, Object> getSystemProperties() {
            return Map.of();
        }

        /** The constructor of the superclass calls this before there are variables. */
        @Override
        public Map<String, Object> getSystemEnvironment() {
            return variables == null ? Map.of() : variables;
        }
    }
}
