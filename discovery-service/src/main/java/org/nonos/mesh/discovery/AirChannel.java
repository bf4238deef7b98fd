package org.nonos.mesh.discovery;

import java.util.List;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.wire.Decoded;

/** Records that came by radio or satellite, or that the operator has brought in a file. Each of the two is one introducer. */
record AirChannel(SelfStatement self, Contacts contacts) implements DiscoveryChannel {

    static final Channel RADIO = new Channel("radio");
    static final Channel FILE = new Channel("file");

    /** A memory card travels for longer than a record holds. */
    private static final long FILE_KEEP_MILLIS = 86_400_000;

    @Override
    public void take(DiscoveryInput input, Clocks now, Effects<DiscoveryEffect> out) {
        if (input instanceof DiscoveryInput.Heard heard) {
            int usable = 0;
            for (byte[] bytes : self.self() == null ? List.<byte[]>of() : heard.records()) {
                switch (NodeRecord.decode(bytes).then(record -> usable(record, heard.byHand(), now))) {
                    case Decoded.Ok<NodeRecord>(NodeRecord record) ->
                        usable += learn(record, heard.byHand(), now, out) ? 1 : 0;
                    case Decoded.Refused<NodeRecord>(String code, String _) ->
                        out.add(new DiscoveryEffect.Refused(code));
                }
            }
            out.add(new DiscoveryEffect.HeardAnswer(heard.ask(), usable));
        }
    }

    private Decoded<NodeRecord> usable(NodeRecord record, boolean byHand, Clocks now) {
        if (record.facts().realmTag() != self.realmTag()) {
            return Decoded.refused("wrong-realm", "of another realm");
        }
        Decoded<Stamp> timely = record.stamp().check(now.wallMillis());
        boolean carried = byHand
                && timely.refusalCode().equals("expired")
                && now.wallMillis() - record.stamp().issuedAtMillis() < InvitationChannel.LIFETIME_MILLIS;
        return carried ? Decoded.ok(record) : timely.then(_ -> Decoded.ok(record));
    }

    private boolean learn(NodeRecord record, boolean byHand, Clocks now, Effects<DiscoveryEffect> out) {
        if (self.isSelf(record.nodeId())) {
            return false;
        }
        Channel channel = byHand ? FILE : RADIO;
        KnownNode known = contacts.get(record.nodeId());
        KnownNode node = known == null ? new KnownNode(record.nodeId(), channel, null, channel.id()) : known;
        if (record.stamp().sequence() <= node.recordSequence()) {
            return true;
        }
        node.accept(record, now.wallMillis());
        if (byHand) {
            node.keepUntil(now.wallMillis() + FILE_KEEP_MILLIS);
        }
        if (known == null) {
            return contacts.admit(node, now, out);
        }
        contacts.changed(node, out);
        contacts.retry(node.id, now);
        return true;
    }
}
