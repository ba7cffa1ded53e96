/** The routes of the live page, which also has the console and the scenarios. */
@NullMarked
package dev.minidynamo.dashboard.live.web;

import org.jspecify.annotations.NullMarked;
