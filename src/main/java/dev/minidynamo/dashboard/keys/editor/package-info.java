/**
 * The editor of the page Keys, for one key. {@code KeyEditorService} reads a {@code StoredKey}, the
 * user changes its {@code ValueForm}, and {@code KeyChangeService} decides whether the {@code
 * EditedValue} may be written.
 */
@NullMarked
package dev.minidynamo.dashboard.keys.editor;

import org.jspecify.annotations.NullMarked;
