package dev.minidynamo.app.setup;

import dev.minidynamo.app.environment.EnvironmentSteps;
import dev.minidynamo.client.NodeClient;
import dev.minidynamo.config.CommandException;
import dev.minidynamo.config.CommandLineFlags;
import dev.minidynamo.config.Settings;
import dev.minidynamo.config.TlsSettings;
import dev.minidynamo.server.runtime.ServerProcess;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A program that is a Spring Boot application. Before its beans are created, it reads and checks
 * the {@link Settings} with the {@link EnvironmentSteps}, and chooses its port. A node also opens
 * its data folder, and a cluster or an agent starts its nodes. An error in these steps ends the
 * start early, with a message of one sentence.
 *
 * @param <S> what the program has prepared, which its configuration class gets as a bean
 */
public abstract class ServerProgram<S> {

    private static final Logger LOG = LoggerFactory.getLogger(ServerProgram.class);

    protected final CommandLineFlags flags;
    private final Class<?>[] sources;

    protected ServerProgram(CommandLineFlags flags, Class<?>... sources) {
        this.flags = flags;
        this.sources = sources.clone();
    }

    /** Prepares the program after the settings are read, and before the beans are created. */
    protected abstract S prepare(Settings settings, GenericApplicationContext context);

    /** Finishes the start once the server accepts connections. */
    protected abstract void started(S startup, ApplicationContext context);

    /** Whether the program runs a whole cluster, which has other defaults in the image. */
    protected boolean isWholeCluster() {
        return false;
    }

    /**
     * Whether the program stores keys or can reach them, so that credentials have to protect it.
     */
    protected boolean hasData() {
        return true;
    }

    /** Starts the application with the flags as properties. It keeps running after this call. */
    public final void run() {
        AtomicReference<S> startup = new AtomicReference<>();
        SpringApplication spring = new SpringApplication(sources);
        spring.addInitializers(context -> {
            if (!(context instanceof ServletWebServerApplicationContext web)) {
                throw new CommandException(
                        "spring.main.web-application-type would switch off the web server; remove"
                                + " it.");
            }
            startup.set(initialize(web));
        });
        ApplicationContext context = spring.run(flags.asSpringArguments());
        started(Objects.requireNonNull(startup.get()), context);
    }

    /** Prepares an application whose beans do not exist yet. */
    public final S initialize(GenericApplicationContext context) {
        Settings settings =
                EnvironmentSteps.beforeBeans(
                        context.getEnvironment(), flags, isWholeCluster(), LOG::warn);
        if (hasData()) {
            settings.requireSecretWithOtherCredentials();
        }
        LogFilters.install(settings);
        context.getBeanFactory().registerSingleton("settings", settings);
        if (!context.containsBean("serverProcess")) {
            context.getBeanFactory().registerSingleton("serverProcess", ServerProcess.JVM);
        }
        S startup = prepare(settings, context);
        context.getBeanFactory().registerSingleton("startup", startup);
        return startup;
    }

    /** Returns the client with which this program calls nodes and agents. */
    public static NodeClient nodeClient(Settings settings, TlsSettings tls) {
        return new NodeClient(settings.secret(), settings.apiToken(), tls.context());
    }
}
