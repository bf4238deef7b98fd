package org.nonos.mesh.gateway.service.web.mesh;

import org.nonos.mesh.admin.peer.CircuitJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.routing.CircuitView;

/** Builds {@link CircuitJson}. */
final class CircuitMapper {

    private CircuitMapper() {}

    static CircuitJson of(CircuitView circuit) {
        return new CircuitJson(
                Long.toUnsignedString(circuit.getHandle()),
                circuit.getState(),
                circuit.getPathList().stream().map(Params::onion).toList(),
                circuit.getCreatedAtMillis(),
                circuit.getBuildMillis(),
                circuit.getBytesIn(),
                circuit.getBytesOut(),
                circuit.getOpenStreams(),
                circuit.getReducedAnonymity(),
                circuit.getAnonymity(),
                circuit.getProven(),
                circuit.getFare(),
                circuit.getPaidHops(),
                circuit.getSpentUnits(),
                circuit.getPostQuantumList());
    }
}
