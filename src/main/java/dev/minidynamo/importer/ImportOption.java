package dev.minidynamo.importer;

import java.util.Locale;

/**
 * The options that say how a file of records is read. The command and the dashboard's page offer
 * the same options.
 */
public enum ImportOption {
    HEADER,
    SEPARATOR,
    QUOTES,
    CHARSET,
    ARRAY,
    KEY,
    KEY_NAMES,
    KEY_NUMBER,
    PREFIX,
    SKIP_INVALID;

    /** Returns the name of the flag, without its dashes. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it is only on or off. */
    public boolean isSwitch() {
        return this == KEY_NAMES || this == KEY_NUMBER || this == SKIP_INVALID;
    }
}
