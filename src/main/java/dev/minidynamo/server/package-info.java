/**
 * One node as a Spring Boot application ({@link NodeApplication}): its beans, its start and its
 * end. {@link StoreConfiguration} lists the parts of the store.
 */
@NullMarked
package dev.minidynamo.server;

import org.jspecify.annotations.NullMarked;
