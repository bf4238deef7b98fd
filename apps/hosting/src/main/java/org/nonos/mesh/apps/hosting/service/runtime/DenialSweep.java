package org.nonos.mesh.apps.hosting.service.runtime;

import io.grpc.StatusRuntimeException;
import java.util.stream.Stream;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.slf4j.LoggerFactory;

/** Ends the services, runs and sandboxes of capsules that have been denied. Blocks. */
record DenialSweep(CapsuleClient capsules, SandboxPool sandboxes, HostedCapsules hosted) implements Runnable {
    @Override
    public void run() {
        Stream.concat(hosted.activities().map(RunningTree.Activity::capsuleId), sandboxes.capsuleIds().stream())
                .distinct()
                .filter(id -> capsules.denial(id).blockOptional().isPresent())
                .forEach(this::stop);
    }

    private void stop(Bytes32 id) {
        sandboxes.kill(id);
        try {
            hosted.stop(id);
        } catch (StatusRuntimeException | StoreException e) {
            // Its requests are refused all the same, and the next sweep tries again.
            LoggerFactory.getLogger(DenialSweep.class).debug("a denied capsule's service is not removed yet", e);
        }
    }
}
