/**
 * Finds out before a start which members the cluster has: from {@code nodes.json}, from the data
 * folders, or from running members.
 */
@NullMarked
package dev.minidynamo.app.members;

import org.jspecify.annotations.NullMarked;
