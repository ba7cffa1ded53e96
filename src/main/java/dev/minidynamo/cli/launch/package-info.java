/**
 * What happens in a new JVM before the command line is read. {@link
 * dev.minidynamo.MiniDynamoApplication} lists the steps.
 */
@NullMarked
package dev.minidynamo.cli.launch;

import org.jspecify.annotations.NullMarked;
