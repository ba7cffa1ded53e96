/** The web server of a dashboard or agent, with the gate that every request passes first. */
@NullMarked
package dev.minidynamo.dashboard.gate;

import org.jspecify.annotations.NullMarked;
