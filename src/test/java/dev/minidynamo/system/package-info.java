/** Tests of the packaged jar, run as the processes that a user would run. */
package dev.minidynamo.system;
