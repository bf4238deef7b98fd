package org.nonos.mesh.gateway.service.runtime;

import io.grpc.StatusRuntimeException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.RunningCapsule;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/** Keeps the state layer's <i>running</i> tree to what this node runs, a second later at most, beside what is reported to it. */
public final class RunningTree {
    private final CapsuleClient capsules;
    private final RunTable runs;
    private final HostedCapsules hosted;
    private final byte[] secret;
    private @Nullable Set<Bytes32> told;

    /** @param address empty for a program, whose local port is 0 */
    public record Activity(Bytes32 capsuleId, String kind, long sinceMillis, String address, int localPort) {}

    RunningTree(CapsuleClient capsules, RunTable runs, HostedCapsules hosted, byte[] secret) {
        this.capsules = capsules;
        this.runs = runs;
        this.hosted = hosted;
        this.secret = secret;
    }

    /** One for each capsule. */
    public Map<Bytes32, Activity> activities() {
        return Stream.concat(
                        hosted.activities(),
                        runs.running().stream()
                                .map(run -> new Activity(
                                        run.program(), CapsuleKind.PROGRAM.id(), run.startedAtMillis(), "", 0)))
                .collect(Collectors.toMap(Activity::capsuleId, it -> it, (one, _) -> one));
    }

    /** Keyed, since peers see the tree's root and could try whether this node hosts a hidden site. */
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
        if (now.keySet().equals(told)) {
            return;
        }
        told = null;
        try {
            Map<Bytes32, Activity> untold = new HashMap<>(now);
            for (RunningCapsule entry :
                    capsules.state().running(Empty.getDefaultInstance()).getCapsulesList()) {
                Bytes32 id = CapsuleClient.id(entry.getCapsuleId());
                if (untold.remove(id) == null && isOwn(entry)) {
                    capsules.state().removeRunning(CapsuleClient.about(id));
                }
            }
            untold.forEach((id, it) -> capsules.state()
                    .reportRunning(RunningCapsule.newBuilder()
                            .setCapsuleId(CapsuleClient.bytes(id))
                            .setDigest(CapsuleClient.bytes(digestOf(id)))
                            .setSinceMillis(it.sinceMillis())
                            .build()));
            told = now.keySet();
        } catch (StatusRuntimeException away) {
            // Again with the next call.
        }
    }
}
