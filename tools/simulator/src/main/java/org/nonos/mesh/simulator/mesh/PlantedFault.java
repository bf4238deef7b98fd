package org.nonos.mesh.simulator.mesh;

import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.CatalogueTables;

/** A fault that the simulator must find: what a layer would do that has a mistake in it. */
enum PlantedFault {
    NONE,
    /** Readers from outside run ordinary nodes, as those of an earlier release do. */
    UNMARKED_GUESTS,

    /** No address is ever checked, so every key counts. */
    UNCHECKED_ADDRESSES,
    /** Node 1's state layer acknowledges manifests that never reach its disk. */
    FORGOTTEN_WRITE,
    /** No node's gossip sends anything to node 1. */
    SKIPPED_PEER,
    /** No node tells others of the ring that it proposes. */
    UNTOLD_RING,
    /** Every node states what it learns as the origin of circuits. */
    PUBLIC_TALLY,
    /** Every node drops the cells that it receives. */
    DROPPED_CELLS,
    /** Routing knows only the anchor in its node's record. */
    UNTOLD_ANCHOR;

    /** The state core of this node, with the fault if it has it. */
    LayerCore<StateInput, StateEffect> plantedIn(LayerCore<StateInput, StateEffect> core, int node) {
        if (this != FORGOTTEN_WRITE || !isAt(node)) {
            return core;
        }
        return (input, clocks, out) -> core.step(input, clocks, effect -> {
            boolean forgotten = effect instanceof Durable durable
                    && durable.writes().stream().anyMatch(write -> write.table().equals(CatalogueTables.MANIFESTS));
            if (!forgotten) {
                out.add(effect);
            }
        });
    }

    boolean isAt(int node) {
        return node == 1;
    }
}
