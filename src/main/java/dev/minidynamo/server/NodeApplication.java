package dev.minidynamo.server;

import org.springframework.boot.actuate.autoconfigure.context.ShutdownEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.management.HeapDumpWebEndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.thymeleaf.autoconfigure.ThymeleafAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.error.ErrorMvcAutoConfiguration;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * The Spring Boot application of one node. The program starts it for the flag {@code --id}, after
 * {@code NodeProgram} has found the node's cluster and opened its data folder.
 */
@SpringBootApplication(
        proxyBeanMethods = false,
        exclude = {
            // Errors are problem documents; see ProblemHandler.
            ErrorMvcAutoConfiguration.class,
            // The templates in the jar are those of the dashboard.
            ThymeleafAutoConfiguration.class,
            // A node has no endpoints for a heap dump or a shutdown, even if the settings that it
            // inherits from the dashboard enable them. Otherwise, a request could read the secrets
            // in the node's memory, or stop the node.
            HeapDumpWebEndpointAutoConfiguration.class,
            ShutdownEndpointAutoConfiguration.class
        })
@EnableScheduling
public class NodeApplication {}
