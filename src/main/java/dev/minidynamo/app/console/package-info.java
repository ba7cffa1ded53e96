/**
 * {@code ConsoleProgram} puts a dashboard together that controls nodes through agents. {@code
 * DashboardApplication} is its Spring Boot application, and also that of a whole cluster.
 */
@NullMarked
package dev.minidynamo.app.console;

import org.jspecify.annotations.NullMarked;
