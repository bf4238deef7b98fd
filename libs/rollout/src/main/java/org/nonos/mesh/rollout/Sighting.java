package org.nonos.mesh.rollout;

import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * The result of one lookup of a label.
 *
 * @param signedAtMillis when the owner signed the zone's head, or 0 if the caller does not know
 * @param capsule is empty if the zone lacks the label, or if the label names something else
 * @param confirmed whether another node showed this head
 * @param companion is the capsule with the label's approvals, if the same head names one
 */
public record Sighting(
        Bytes32 zone,
        ZoneVersion version,
        long signedAtMillis,
        long expiresAtMillis,
        Optional<Bytes32> capsule,
        boolean confirmed,
        Optional<Bytes32> companion) {}
