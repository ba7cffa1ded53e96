/** The failure detector: decides which peers are up, and estimates the time by their clocks. */
@NullMarked
package dev.minidynamo.core.membership;

import org.jspecify.annotations.NullMarked;
