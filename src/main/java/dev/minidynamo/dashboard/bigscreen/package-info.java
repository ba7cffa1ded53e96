/** The page for a projector, which follows one key: its copies, and the answers to clients. */
@NullMarked
package dev.minidynamo.dashboard.bigscreen;

import org.jspecify.annotations.NullMarked;
