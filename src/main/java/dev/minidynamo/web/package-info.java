/**
 * What all servers share: requests and their queries, the forms of {@code /kv}, credentials, the
 * memory for bodies, and responses.
 */
@NullMarked
package dev.minidynamo.web;

import org.jspecify.annotations.NullMarked;
