/**
 * The page Keys: finds, shows, changes and exports the keys of the cluster.
 *
 * <p>This package has the list of keys and folders ({@code KeyListService}), the address of the
 * page ({@code KeysAddress}), and the requests to nodes ({@code KeysService}). The packages {@code
 * editor}, {@code jobs} and {@code web} build on it.
 */
@NullMarked
package dev.minidynamo.dashboard.keys;

import org.jspecify.annotations.NullMarked;
