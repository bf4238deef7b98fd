package org.nonos.mesh.rendezvous;

import java.util.List;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.ServiceDescriptor;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;
import org.nonos.mesh.protocol.topology.VerifiedNodes;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rendezvous.ServiceRequest.Answer;

/** Keeps descriptors of services for the mesh, and hands them out. */
final class DescriptorDirectory {

    private final NodeId self;

    private final DescriptorStore store;
    private final DirectoryView nodes;

    DescriptorDirectory(NodeId self, byte[] realmTag, int capacity) {
        this.self = self;

        this.store = new DescriptorStore(capacity);
        this.nodes = new DirectoryView(self, realmTag);
    }

    void know(List<NodeId> others) {
        nodes.know(others);
    }

    void knowVerified(VerifiedNodes verified) {
        nodes.knowVerified(verified);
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
                .anyMatch(period -> nodes.verifiedDirectories(key, period).contains(self)
                        || nodes.directories(key, period).contains(self));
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
