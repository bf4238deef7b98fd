package org.nonos.mesh.gateway.service.health;

import org.nonos.mesh.kit.health.Findings;

/** A part of the gateway that is asked whenever somebody wants its status. */
public interface FindingSource {

    /** Raises what holds now, and clears what does not. Must not wait. */
    void refresh(Findings findings);
}
