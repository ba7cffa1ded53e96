/**
 * The part of {@code HostedProgram} that is loaded together with the jar under test. It can use the
 * jar and its libraries, but no library of the tests.
 */
package dev.minidynamo.system.hosted;
