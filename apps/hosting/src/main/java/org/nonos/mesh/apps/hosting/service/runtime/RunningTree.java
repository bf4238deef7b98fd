package org.nonos.mesh.apps.hosting.service.runtime;

import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.RunningCapsule;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Tells the state layer what this node runs, a second later at most, which protects those capsules from eviction. Only what is
 * served at the node's own address enters the root that peers see. Hidden sites and program runs are reported as hidden.
 */
public final class RunningTree {
    private final CapsuleClient capsules;
    private final RunTable runs;
    private final HostedCapsules hosted;
    private final byte[] secret;
    private final String nodeAddress;

    /** Maps the capsules that the state layer has last been told about to whether they are hidden. */
    private @Nullable Map<Bytes32, Boolean> told;

    /** @param address empty for a program, whose local port is 0 */
    public record Activity(
            Bytes32 capsuleId,
            String kind,
            long sinceMillis,
            String address,
            String postQuantumAddress,
            int localPort) {}

    RunningTree(CapsuleClient capsules, RunTable runs, HostedCapsules hosted, byte[] secret, String nodeAddress) {
        this.capsules = capsules;
        this.runs = runs;
        this.hosted = hosted;
        this.secret = secret;
        this.nodeAddress = nodeAddress;
    }

    /** Returns one activity for each capsule, and prefers a public one. */
    public Map<Bytes32, Activity> activities() {
        return Stream.concat(
                        hosted.activities(),
                        runs.running().stream()
                                .map(run -> new Activity(
                                        run.program(), CapsuleKind.PROGRAM.id(), run.startedAtMillis(), "", "", 0)))
                .collect(Collectors.toMap(
                        Activity::capsuleId,
                        it -> it,
                        (one, other) -> isHidden(one) && !isHidden(other) ? other : one));
    }

    private boolean isHidden(Activity activity) {
        return !activity.address().equals(nodeAddress);
    }

    /** The digest is keyed, so that no outside runtime's report can be taken for an entry of this node. */
    public Bytes32 digestOf(Bytes32 capsuleId) {
        return Hashes.domain("running", secret, capsuleId.toArray());
    }

    /** False for what an outside runtime has reported. */
    public boolean isOwn(RunningCapsule entry) {
        return entry.getDigest().equals(CapsuleClient.bytes(digestOf(CapsuleClient.id(entry.getCapsuleId()))));
    }

    /** From one thread. The first time it also clears what a crash has left. */
    void follow() {
        Map<Bytes32, Activity> now = activities();
        Map<Bytes32, Boolean> hidden =
                now.values().stream().collect(Collectors.toMap(Activity::capsuleId, this::isHidden));
        if (hidden.equals(told)) {
            return;
        }
        told = null;
        try {
            Map<Bytes32, Activity> untold = new HashMap<>(now);
            for (RunningCapsule entry : ListParts.join(capsules.state().running(Empty.getDefaultInstance()))
                    .getCapsulesList()) {
                Bytes32 id = CapsuleClient.id(entry.getCapsuleId());
                if (!isOwn(entry)) {
                    untold.remove(id);
                    publishOldReport(entry);
                } else if (!now.containsKey(id)) {
                    capsules.state().removeRunning(CapsuleClient.about(id));
                } else if (Boolean.valueOf(entry.getHidden()).equals(hidden.get(id))) {
                    untold.remove(id);
                }
            }
            untold.forEach((id, it) -> capsules.state()
                    .reportRunning(RunningCapsule.newBuilder()
                            .setCapsuleId(CapsuleClient.bytes(id))
                            .setDigest(CapsuleClient.bytes(digestOf(id)))
                            .setSinceMillis(it.sinceMillis())
                            .setHidden(isHidden(it))
                            .build()));
            told = hidden;
        } catch (StatusRuntimeException away) {
            // Again with the next call.
        }
    }

    /** The state layer hides every entry of release 0.4.0, because it cannot tell an outside runtime's report from a hidden site. */
    private void publishOldReport(RunningCapsule entry) {
        if (entry.getHidden()) {
            capsules.state().reportRunning(entry.toBuilder().setHidden(false).build());
        }
    }
}
