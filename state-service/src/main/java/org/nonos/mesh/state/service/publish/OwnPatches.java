package org.nonos.mesh.state.service.publish;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.PatchSavings;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.service.call.CoreCalls;

/** Finds this node's own publications and their patches. It never returns a copy that was read anonymously. */
public record OwnPatches(CoreCalls core, NodeId self) {
    /** Each figure is the length of a padded download. */
    public record Cost(long updateBytes, long firstDownloadBytes, long unpatchedBytes) {}

    /** Returns the patches that this node has published and still offers. */
    public Map<PatchName, Manifest> held() {
        Set<Bytes32> listed = core.ask(StateInput.AskListed::new);
        List<Manifest> own = core.ask(ask -> new StateInput.AskPatchesOf(self, ask));
        Map<PatchName, Manifest> patches = new HashMap<>();
        own.stream()
                .filter(it -> listed.contains(it.capsuleId()))
                .forEach(it -> PatchName.of(it.description()).ifPresent(name -> patches.put(name, it)));
        return patches;
    }

    /** Returns zeros unless the target is this node's own, because another publisher's patches are not considered. */
    public Cost cost(PatchOrder order) {
        long whole = publication(order.target()).map(OwnPatches::paddedBytes).orElse(0L);
        Map<PatchName, Manifest> held = held();
        long first = cheaper(whole, held.get(order.firstDownload()));
        return new Cost(order.base().isEmpty() ? 0 : cheaper(first, held.get(order.update())), first, whole);
    }

    private static long cheaper(long bytes, @Nullable Manifest patch) {
        return patch == null ? bytes : Math.min(bytes, paddedBytes(patch));
    }

    private static long paddedBytes(Manifest capsule) {
        return PatchSavings.paddedBytes(capsule.description().layout());
    }

    /** Returns the manifest if this node has published the capsule, holds it, and has not withdrawn it. */
    public Optional<Manifest> publication(Bytes32 id) {
        Reply<CapsuleInfo> reply = core.ask(ask -> new StateInput.AskCapsule(id, ask));
        return reply instanceof Reply.Given<CapsuleInfo>(CapsuleInfo capsule) && capsule.held() && !capsule.withdrawn()
                ? Optional.of(capsule.manifest())
                        .filter(it -> it.description().publisher().equals(self) && !PatchName.isPatch(it))
                : Optional.empty();
    }

    void remove(Bytes32 patch) {
        core.<Bytes32>request(ask -> new StateInput.Remove(patch, ask));
    }
}
