/**
 * Mini Dynamo. The Dynamo paper is in {@code store}, and {@code app} puts each program together.
 *
 * <p>Each package uses only those before it: {@code store}, {@code api}, {@code client}, {@code
 * importer}, {@code config}, {@code web}, {@code server}, {@code process}, {@code dashboard},
 * {@code teaching}, {@code app}, {@code cli}. Only {@code app} and {@code cli} use {@code server},
 * the node.
 */
@NullMarked
package dev.minidynamo;

import org.jspecify.annotations.NullMarked;
