package org.nonos.mesh.routing.topology;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.ZoneRoles;

/**
 * A zone directory, an open mirror, or both.
 *
 * @param network a {@link Subnet}'s prefix, or empty
 * @param firstSeenMillis UTC, when its record was first seen here; now for this node and for one that is known by its line alone
 */
public record ZoneNode(NodeId id, String network, ZoneRoles roles, long firstSeenMillis) {}
