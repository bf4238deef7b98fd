package org.nonos.mesh.apps.hosting.service.runtime;

import java.util.Collections;
import java.util.Set;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.feature.ReceiptCheck;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Knows which capsules the host has reported as running, since only those runs can be attested. A proof may be ready only after its run has ended. */
public final class HostRuns implements ReceiptCheck {

    private static final int MAX_REMEMBERED = 4_096;

    private final CapsuleClient capsules;
    private final RunningTree tree;
    private final Set<Bytes32> reported =
            Collections.synchronizedSet(Collections.newSetFromMap(new NewestMap<>(MAX_REMEMBERED)));

    HostRuns(CapsuleClient capsules, RunningTree tree) {
        this.capsules = capsules;
        this.tree = tree;
    }

    public void reported(Bytes32 capsuleId) {
        reported.add(capsuleId);
    }

    @Override
    public void require(String kind, Bytes32 capsuleId) {
        if (kind.equals(ReceiptKind.HOST_RUN.id()) && !reported.contains(capsuleId) && !isReportedNow(capsuleId)) {
            throw CallFailure.conflict(
                    ErrorCodes.NOT_RUN,
                    "The host has not reported that it runs this capsule. Report it with PUT /runtime/capsules/{id} first.");
        }
    }

    /** Returns whether the state layer has a report of the host, which outlasts a restart. The call blocks. */
    public boolean isReportedNow(Bytes32 capsuleId) {
        return ListParts.join(capsules.state().running(Empty.getDefaultInstance())).getCapsulesList().stream()
                .anyMatch(entry -> CapsuleClient.id(entry.getCapsuleId()).equals(capsuleId) && !tree.isOwn(entry));
    }
}
