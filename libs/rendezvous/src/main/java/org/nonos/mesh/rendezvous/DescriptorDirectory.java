package org.nonos.mesh.rendezvous;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.onionservice.ServiceDescriptor;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.ServiceRequest.Answer;

/** Keeps descriptors of services for the mesh, and hands them out. */
final class DescriptorDirectory {

    private final NodeId self;
    private final byte[] realmTag;
    private final DescriptorStore store;
    private List<NodeId> nodes;

    DescriptorDirectory(NodeId self, byte[] realmTag, int capacity) {
        this.self = self;
        this.realmTag = realmTag;
        this.store = new DescriptorStore(capacity);
        this.nodes = List.of(self);
    }

    void know(List<NodeId> others) {
        List<NodeId> all = new ArrayList<>(others);
        all.add(self);
        nodes = all;
    }

    void publish(long stream, byte[] descriptor, Clocks now, Effects<RelayEffect> out) {
        Decoded<ServiceDescriptor> kept = store.put(descriptor, key -> isNear(key, now.wallMillis()), now.wallMillis());
        if (kept instanceof Decoded.Refused<ServiceDescriptor> refused) {
            out.add(new RelayEffect.Refused(refused.code()));
        }
        RelayCore.answer(stream, kept.isOk() ? Answer.OK : Answer.REFUSED, out);
        out.add(new StreamEffect.Finish(stream));
    }

    /** Other nodes know a few more or fewer nodes than this one, so its neighbours' share counts too. */
    private boolean isNear(NodeId key, long nowMillis) {
        return ServicePeriod.around(nowMillis).stream()
                .map(period -> new DescriptorRing(realmTag, period))
                .anyMatch(ring ->
                        ring.nearest(key, nodes, 2 * DescriptorRing.DIRECTORIES).contains(self));
    }

    void fetch(long stream, NodeId blindedKey, Clocks now, Effects<RelayEffect> out) {
        store.get(blindedKey, now.wallMillis())
                .ifPresentOrElse(
                        descriptor -> {
                            RelayCore.answer(stream, Answer.OK, out);
                            out.add(new StreamEffect.SendFrame(stream, descriptor.encoded()));
                        },
                        () -> RelayCore.answer(stream, Answer.NOT_FOUND, out));
        out.add(new StreamEffect.Finish(stream));
    }

    void expire(Clocks now) {
        store.expire(now.wallMillis());
    }

    int kept() {
        return store.size();
    }
}
