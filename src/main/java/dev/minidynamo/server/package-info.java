/**
 * One node as a Spring Boot application: its beans, its start and its end. {@link
 * StoreConfiguration} lists the parts of the store.
 */
@NullMarked
package dev.minidynamo.server;

import org.jspecify.annotations.NullMarked;
