package dev.minidynamo.store.coordinator;

import dev.minidynamo.store.model.Siblings;
import dev.minidynamo.store.model.Version;

import java.util.Collection;
import java.util.List;

/**
 * What promise P14 says about the copies of a cart.
 *
 * @param versions the version of each write
 * @param read the writes that the client of each write had read, as bits
 * @param mayLag whether a copy may show a replaced value until it has met the others
 */
record CartCheck(List<Version> versions, List<Integer> read, boolean mayLag) {

    /**
     * A copy of the cart, and the writes of which it is made, as bits. {@link CartModel} makes each
     * copy once, so copies are compared by identity.
     */
    static final class Copy {
        final Siblings cell;
        final int made;

        Copy(Siblings cell, int made) {
            this.cell = cell;
            this.made = made;
        }
    }

    /**
     * Returns what is wrong; empty if nothing is.
     *
     * @param end what all owners hold once they have merged all copies
     * @param acknowledged the writes that W owners have stored, as bits
     */
    String wrong(Copy end, Collection<Copy> copies, int acknowledged) {
        for (int k = 0; k < versions.size(); k++) {
            if ((acknowledged >> k & 1) == 1 && isLost(end, k, end.made)) {
                return "write " + k + " was acknowledged and is lost, but nothing has replaced it";
            }
            if (isReplaced(k, end.made) && end.cell.holds(versions.get(k))) {
                return "write " + k + " was replaced and has returned";
            }
            for (Copy copy : copies) {
                if ((copy.made >> k & 1) == 1 && isLost(copy, k, end.made)) {
                    return "a copy lacks write " + k + ", which nothing has replaced";
                }
                if (!mayLag && isReplaced(k, copy.made) && copy.cell.holds(versions.get(k))) {
                    return "a copy still has write " + k + ", which has been replaced";
                }
            }
        }
        return "";
    }

    private boolean isLost(Copy copy, int write, int made) {
        return !copy.cell.holds(versions.get(write)) && !isReplaced(write, made);
    }

    /** Whether the client of one of the writes {@code by} had read this write. */
    private boolean isReplaced(int write, int by) {
        for (int k = 0; k < read.size(); k++) {
            if ((by >> k & 1) == 1 && (read.get(k) >> write & 1) == 1) {
                return true;
            }
        }
        return false;
    }
}
