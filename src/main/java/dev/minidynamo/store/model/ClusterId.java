package dev.minidynamo.store.model;

/**
 * A random number that tells a cluster from other clusters with the same name and members. Its
 * upper half is the <i>family</i>, which all copies of a cluster share. Its lower half is the
 * <i>branch</i>, which a copy of a whole cluster draws anew. Nodes compare whole ids. The family
 * only lets an export read the folders of a moved cluster together with its earlier backups.
 */
public record ClusterId(long value) {

    public int family() {
        return (int) (value >>> Integer.SIZE);
    }

    /** Returns the id of another branch of this family. */
    public ClusterId withBranch(int branch) {
        return new ClusterId(((long) family() << Integer.SIZE) | Integer.toUnsignedLong(branch));
    }

    /** Returns the id as 16 hexadecimal digits. */
    @Override
    public String toString() {
        return NumberPadding.hex(value, 16);
    }
}
