/**
 * The long-running jobs of the page Keys: {@code PageImport} and {@code FolderDeletion}, which
 * {@code KeyJobs} runs in the background.
 */
@NullMarked
package dev.minidynamo.dashboard.keys.jobs;

import org.jspecify.annotations.NullMarked;
