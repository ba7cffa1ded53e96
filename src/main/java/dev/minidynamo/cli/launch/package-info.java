/** The command line, and the commands that start servers and the processes of nodes. */
@NullMarked
package dev.minidynamo.cli.launch;

import org.jspecify.annotations.NullMarked;
