/**
 * Lists of keys, by prefix or range, as an export reads them. The entry point is {@code
 * ListCoordinator}. {@code ListOperation} has the two steps: a {@code ListRound} collects the pages
 * of the nodes, and {@code ListCandidateReader} reads the keys on which they differ.
 */
@NullMarked
package dev.minidynamo.store.extensions.lists;

import org.jspecify.annotations.NullMarked;
