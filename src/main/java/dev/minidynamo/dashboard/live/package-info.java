/** What the live page shows: the headline, the table of copies, disks, ring and charts. */
@NullMarked
package dev.minidynamo.dashboard.live;

import org.jspecify.annotations.NullMarked;
