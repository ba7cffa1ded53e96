package dev.minidynamo.start;

import dev.minidynamo.node.api.PageServer;
import dev.minidynamo.settings.Flags;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Import;

import java.util.Locale;

/**
 * The main class of Mini Dynamo, and the Spring application of the dashboard.
 *
 * <p>Without arguments, {@link #main} starts the dashboard, and each node of the cluster as a
 * process of its own. With {@code --id=n1}, it starts one node instead: a {@link NodeApplication}.
 * {@link MainCommand} lists the commands, such as {@code get}; most of them start no server.
 */
@SpringBootApplication(scanBasePackages = "dev.minidynamo.dashboard", proxyBeanMethods = false)
@Import(PageServer.class)
public class MiniDynamoApplication {

    public static void main(String[] args) {
        // The texts are English, so numbers must be formatted in English too.
        Locale.setDefault(Locale.ENGLISH);
        int status = MainCommand.execute(args);
        if (status != ServerCommand.RUNNING) {
            System.exit(status);
        } else if (Boolean.getBoolean("ends-when-up")) {
            // StartCache and the Dockerfile set this. At the exit, Java lists the loaded classes.
            System.exit(0);
        }
    }

    /**
     * Starts a Spring application with the flags as properties. {@code server} checks the settings
     * before Spring creates any beans, and registers further beans.
     */
    static ApplicationContext run(Class<?> application, Flags flags, ServerSetup server) {
        SpringApplication spring = new SpringApplication(application);
        spring.addInitializers(server::initialize);
        return spring.run(flags.asSpringArguments());
    }
}
