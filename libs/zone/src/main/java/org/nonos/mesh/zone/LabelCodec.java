package org.nonos.mesh.zone;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The wire form of a zone's labels. */
final class LabelCodec {

    private static final int ZONE = 1;
    private static final int CAPSULE = 2;
    private static final int SERVICE = 3;
    private static final int NODE = 4;

    /** Its value is the id and the source. A source that repeats the previous one is left out, so private labels need hardly more room. */
    private static final int PRIVATE_CAPSULE = 5;
    /** Its value is the service's key and the hash of its ML-KEM key. */
    private static final int POST_QUANTUM_SERVICE = 6;

    private LabelCodec() {}

    /** @param labels in ascending order */
    static ByteWriter write(ByteWriter out, Map<Label, LabelTarget> labels) {
        NodeId lastSource = null;
        for (Map.Entry<Label, LabelTarget> label : labels.entrySet()) {
            out.text(label.getKey().text());
            switch (label.getValue()) {
                case LabelTarget.Zone(ZoneAddress address) -> out.u8(ZONE).var(address.toArray());
                case LabelTarget.Capsule(Bytes32 id, Optional<NodeId> source)
                when source.isPresent() -> {
                    ByteWriter value = new ByteWriter().bytes32(id);
                    out.u8(PRIVATE_CAPSULE)
                            .var((source.get().equals(lastSource)
                                            ? value
                                            : value.bytes32(source.get().key()))
                                    .toArray());
                    lastSource = source.get();
                }
                case LabelTarget.Capsule(Bytes32 id, var _) -> out.u8(CAPSULE).var(id.toArray());
                case LabelTarget.Service(ServiceAddress(Bytes32 key, Optional<Bytes32> hash, String _))
                when hash.isPresent() ->
                    out.u8(POST_QUANTUM_SERVICE)
                            .var(new ByteWriter()
                                    .bytes32(key)
                                    .bytes32(hash.get())
                                    .toArray());
                case LabelTarget.Service(ServiceAddress address) ->
                    out.u8(SERVICE).var(address.key().toArray());
                case LabelTarget.Node(NodeId node) -> out.u8(NODE).var(node.toArray());
            }
        }
        return out;
    }

    /** Reads to the end. Labels of unknown kinds are skipped, so that later releases can add kinds. */
    static Map<Label, LabelTarget> read(ByteReader in) {
        Map<Label, LabelTarget> labels = new HashMap<>();
        String previous = "";
        Optional<NodeId> source = Optional.empty();
        while (in.remaining() > 0 && !in.failed()) {
            String text = in.text(Label.MAX_CHARS);
            int kind = in.u8();
            byte[] value = in.var(ZoneContent.MAX_LABEL_BYTES);
            boolean known = (kind >= ZONE && kind <= NODE) || kind == POST_QUANTUM_SERVICE;
            if (!Label.isValid(text) || text.compareTo(previous) <= 0) {
                in.fail("bad-label", "a label is malformed, repeated or out of order");
            } else if (kind == PRIVATE_CAPSULE) {
                ByteReader fields = new ByteReader(value);
                Bytes32 id = fields.bytes32();
                source = fields.remaining() > 0 ? Optional.of(new NodeId(fields.bytes32())) : source;
                if (source.isEmpty() || !fields.finish(() -> id).isOk()) {
                    in.fail("bad-label", "a label's target has the wrong length");
                }
                labels.put(new Label(text), new LabelTarget.Capsule(id, source));
            } else if (known && value.length != lengthOf(kind)) {
                in.fail("bad-label", "a label's target has the wrong length");
            } else if (known) {
                labels.put(new Label(text), target(kind, value));
            }
            previous = text;
        }
        return labels;
    }

    private static int lengthOf(int kind) {
        return switch (kind) {
            case ZONE -> ZoneAddress.BYTES;
            case POST_QUANTUM_SERVICE -> 2 * Bytes32.LENGTH;
            default -> Bytes32.LENGTH;
        };
    }

    private static LabelTarget target(int kind, byte[] value) {
        return switch (kind) {
            case ZONE -> new LabelTarget.Zone(new ZoneAddress(value));
            case CAPSULE -> new LabelTarget.Capsule(Bytes32.of(value));
            case SERVICE -> new LabelTarget.Service(ServiceAddress.of(Bytes32.of(value)));
            case POST_QUANTUM_SERVICE -> {
                ByteReader fields = new ByteReader(value);
                yield new LabelTarget.Service(
                        ServiceAddress.of(fields.bytes32()).boundTo(fields.bytes32()));
            }
            default -> new LabelTarget.Node(NodeId.of(value));
        };
    }
}
