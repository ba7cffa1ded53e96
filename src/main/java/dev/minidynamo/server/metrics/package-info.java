/** Metrics, health and information about a node, through Spring Boot Actuator. */
@NullMarked
package dev.minidynamo.server.metrics;

import org.jspecify.annotations.NullMarked;
