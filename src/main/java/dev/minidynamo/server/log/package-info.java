/** What a node logs about outages, from its status. */
@NullMarked
package dev.minidynamo.server.log;

import org.jspecify.annotations.NullMarked;
