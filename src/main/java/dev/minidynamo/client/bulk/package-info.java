/** The import, export and deletion of many keys, for the commands and the dashboard. */
@NullMarked
package dev.minidynamo.client.bulk;

import org.jspecify.annotations.NullMarked;
