/**
 * The editor of the page Keys, for one key. {@code KeyEditorService} reads a {@code StoredKey}, the
 * user changes its {@code ValueForm}, and an {@code EditedValue} is written.
 */
@NullMarked
package dev.minidynamo.dashboard.keys.editor;

import org.jspecify.annotations.NullMarked;
