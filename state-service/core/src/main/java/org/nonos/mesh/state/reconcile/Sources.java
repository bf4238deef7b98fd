package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.state.message.StreamMessage.Tree;

/** Lets concurrent reconciliations see each other's open requests, so that a record is fetched from one peer only. */
final class Sources {

    /** A peer that withholds records delays their fetch from another peer by this long. */
    static final long MAX_WAIT_MILLIS = 5_000;

    private final List<MissingRecords> all = new ArrayList<>();

    void add(MissingRecords source) {
        all.add(source);
    }

    void remove(MissingRecords source) {
        all.remove(source);
    }

    boolean isExpected(Tree tree, long start, long nowMillis) {
        return all.stream().anyMatch(source -> source.wanted(tree).isAskedSince(start, nowMillis - MAX_WAIT_MILLIS));
    }

    /** Returns whether receipts may still arrive as the companions of manifests. */
    boolean expectsCapsules() {
        return all.stream().anyMatch(MissingRecords::expectsCapsules);
    }
}
