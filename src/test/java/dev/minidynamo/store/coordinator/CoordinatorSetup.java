package dev.minidynamo.store.coordinator;

/** The settings of the cluster in a {@link CoordinatorFixture}. */
final class CoordinatorSetup {

    private final int nodes;
    private int n = 3;
    private int r = 2;
    private int w = 2;
    private String[] siblingPrefixes = {};

    private CoordinatorSetup(int nodes) {
        this.nodes = nodes;
    }

    static CoordinatorSetup ofNodes(int nodes) {
        return new CoordinatorSetup(nodes);
    }

    CoordinatorSetup n(int n) {
        this.n = n;
        return this;
    }

    CoordinatorSetup r(int r) {
        this.r = r;
        return this;
    }

    CoordinatorSetup w(int w) {
        this.w = w;
        return this;
    }

    /** Lets the fixture's key keep siblings, as a shopping cart does. */
    CoordinatorSetup withSiblings() {
        siblingPrefixes = new String[] {"k"};
        return this;
    }

    CoordinatorFixture start() {
        return new CoordinatorFixture(nodes, n, r, w, siblingPrefixes);
    }
}
