package org.nonos.mesh.discovery;

import java.util.List;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.DialScope;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeRecord;

/** Peers of the last run: records that still hold enter the table, the others are addresses to try. */
record MemoryChannel(SelfStatement self, Contacts contacts, RememberedPeers remembered) implements DiscoveryChannel {

    static final Channel NAME = new Channel("remembered");

    @Override
    public void begin(Clocks now, Effects<DiscoveryEffect> out) {
        for (RememberedPeer peer : List.copyOf(remembered.all())) {
            NodeRecord.decode(peer.record())
                    .asOptional()
                    .filter(record -> record.facts().realmTag() == self.realmTag()
                            && record.stamp().check(now.wallMillis()).isOk()
                            && contacts.get(peer.node()) == null)
                    .ifPresent(record -> recall(peer, record, now, out));
            contacts.learnt(peer.node(), now);
        }
    }

    private void recall(RememberedPeer peer, NodeRecord record, Clocks now, Effects<DiscoveryEffect> out) {
        KnownNode node = new KnownNode(peer.node(), NAME, null, "remembered");
        node.accept(record, now.wallMillis());
        List<Endpoint> endpoints = KnownNode.parse(peer.dialEndpoints());
        endpoints.forEach(node::hint);
        node.vouch(endpoints, DialScope.ANY);
        // A small mesh can have had many peers one after another, so the record's lifetime also tells its size.
        if (remembered.size() + 1 < RecordTable.LARGE_MESH_NODES
                || record.stamp().lifetimeSeconds() <= SelfStatement.RECORD_LIFETIME_SECONDS) {
            node.markAbsent();
        }
        contacts.admit(node, now, out);
    }

    /** Peers are put down as their links come to stand, see {@link Contacts#linkStands}. */
    @Override
    public void take(DiscoveryInput input, Clocks now, Effects<DiscoveryEffect> out) {}
}
