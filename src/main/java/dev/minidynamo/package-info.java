/**
 * Mini Dynamo. Each of the six packages uses only those before it: {@code store}, {@code client},
 * {@code server}, {@code dashboard}, {@code teaching}, {@code cli}. The Dynamo paper is in the
 * first.
 */
@NullMarked
package dev.minidynamo;

import org.jspecify.annotations.NullMarked;
