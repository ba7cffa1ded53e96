/** The routes for operators and dashboards: health, {@code /debug}, {@code /admin} and the ring. */
@NullMarked
package dev.minidynamo.server.admin;

import org.jspecify.annotations.NullMarked;
