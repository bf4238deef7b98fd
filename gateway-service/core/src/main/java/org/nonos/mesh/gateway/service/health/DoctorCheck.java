package org.nonos.mesh.gateway.service.health;

import java.util.Optional;
import org.nonos.mesh.admin.node.CheckJson;

/** A feature's part of {@code mesh doctor}. */
public interface DoctorCheck {
    /** May block for up to 15 seconds. Empty if there is nothing to check. */
    Optional<CheckJson> run();
}
