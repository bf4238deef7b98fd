package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Condition;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateEffect.Trouble;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.fetch.Transfers;

/** Capsules that were held until their content was found damaged on this node's own disk. */
public final class DamagedCapsules {

    private final Catalogue catalogue;
    private final Transfers transfers;
    private final Set<Bytes32> capsules = new TreeSet<>();

    public DamagedCapsules(Catalogue catalogue, Transfers transfers) {
        this.catalogue = catalogue;
        this.transfers = transfers;
    }

    /** A chunk is missing or damaged: the capsule is not held any more, and fetched again. */
    public void found(Bytes32 capsuleId, long nowMillis, Effects<StateEffect> out) {
        if (!catalogue.holds(capsuleId)) {
            return;
        }
        List<Write> writes = new ArrayList<>();
        catalogue.loseHold(capsuleId, writes);
        capsules.add(capsuleId);
        out.add(new Persist(writes));
        out.add(new Condition(Trouble.CHUNK_DAMAGED, true));
        out.add(new Notify("chunk-damaged", Map.of("capsuleId", capsuleId.hex())));
        transfers.repair(capsuleId, nowMillis, out);
    }

    /** Looks whether they are whole again, or denied. */
    public void tick(Effects<StateEffect> out) {
        if (capsules.removeIf(id -> catalogue.holds(id) || catalogue.denied().contains(id)) && capsules.isEmpty()) {
            out.add(new Condition(Trouble.CHUNK_DAMAGED, false));
        }
    }

    public boolean isIdle() {
        return capsules.isEmpty();
    }
}
