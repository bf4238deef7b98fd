package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.routing.CircuitView;

/** A circuit that starts here. */
record CircuitJson(
        String handle,
        String state,
        List<String> path,
        long createdAtMillis,
        int buildMillis,
        long bytesIn,
        long bytesOut,
        int openStreams,
        boolean reducedAnonymity,
        String anonymity,
        boolean proven,
        int fare,
        int paidHops,
        long spentUnits) {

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
                circuit.getSpentUnits());
    }
}
