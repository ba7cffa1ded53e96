/** The basic values that all packages use: keys, node ids, versions, cells and members. */
@NullMarked
package dev.minidynamo.store.model;

import org.jspecify.annotations.NullMarked;
