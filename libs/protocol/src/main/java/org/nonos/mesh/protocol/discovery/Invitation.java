package org.nonos.mesh.protocol.discovery;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A node's record on its way by mouth, mail or paper: {@code "nonos-mesh:1:" + base32(frame)}. The frame carries the
 * record and an expiry and is signed by the record's node. It gives no rights; it only says where to knock.
 *
 * @param expiresAtMillis UTC; an invitation holds longer than the record in it, whose age is not asked
 * @param bridge by which the inviter is to be dialled
 * @param keyHash of the post-quantum key that the inviter must prove on the link
 */
public record Invitation(NodeRecord record, long expiresAtMillis, Optional<Bridge> bridge, Optional<Bytes32> keyHash) {

    public static final String PREFIX = "nonos-mesh:1:";
    public static final int MAX_BYTES = NodeRecord.MAX_BYTES + 256;
    public static final int MAX_CHARS = PREFIX.length() + Base32.digits(MAX_BYTES);

    public Invitation {
        if (expiresAtMillis < 0) {
            throw new IllegalArgumentException("expires at " + expiresAtMillis);
        }
    }

    public Invitation(NodeRecord record, long expiresAtMillis) {
        this(record, expiresAtMillis, Optional.empty(), Optional.empty());
    }

    /** The same, naming the inviter's post-quantum key. */
    public Invitation withKeyHash(Bytes32 own) {
        return new Invitation(record, expiresAtMillis, bridge, Optional.of(own));
    }

    public Invitation with(Bridge own) {
        return new Invitation(record, expiresAtMillis, Optional.of(own), keyHash);
    }

    /** Where the inviter is dialled: at its bridge, if it has one. */
    public List<Endpoint> endpoints() {
        return bridge.map(it -> List.of(it.endpoint())).orElse(record.facts().endpoints());
    }

    /** The text to pass on. */
    public String uri(Signer signer) {
        TlvWriter out = new TlvWriter(FrameType.INVITATION).sender(record.nodeId());
        bridge.ifPresent(it -> out.put(TlvType.BRIDGE, it.encode()));
        keyHash.ifPresent(it -> out.put(TlvType.POST_QUANTUM_KEY_HASH, it.toArray()));
        byte[] frame = out.put(TlvType.CARRIED_RECORD, record.encode())
                .put(TlvType.EXPIRY, new ByteWriter(8).u63(expiresAtMillis).toArray())
                .sign(signer, SignatureDomain.INVITATION);
        return PREFIX + Base32.encode(frame);
    }

    /**
     * From a text that people pasted ({@link InvitationText}). Both signatures are checked, the expiry is the reader's.
     * Refusals are sentences without their end, for whoever pasted it.
     */
    public static Decoded<Invitation> parse(String pasted) {
        Decoded<Invitation> read = InvitationText.find(pasted)
                .then(uri -> Base32.decode(uri.substring(PREFIX.length())))
                .then(bytes -> TlvFrame.decode(bytes, FrameType.INVITATION, MAX_BYTES))
                .then(Invitation::read);
        return read.refusalCode().equals("bad-signature")
                ? Decoded.refused("bad-signature", "its signature is not valid; copy it again, or ask for a new one")
                : read;
    }

    private static Decoded<Invitation> read(TlvFrame frame) {
        TlvFields in = new TlvFields(frame);
        NodeId inviter = in.sender();
        byte[] carried = in.needAtMost(TlvType.CARRIED_RECORD, NodeRecord.MAX_BYTES);
        ByteReader expiry = in.need(TlvType.EXPIRY, 8);
        long expiresAtMillis = expiry.u63();
        if (expiry.failed()) {
            in.fail("number-too-large", "expiry above 2^63");
        }
        byte[] named = frame.value(TlvType.BRIDGE);
        Optional<Bridge> bridge = named == null
                ? Optional.empty()
                : in.take(Bridge.decode(named).then(it -> Decoded.ok(Optional.of(it))), Optional.empty());
        Optional<Bytes32> keyHash = Optional.ofNullable(in.may32(TlvType.POST_QUANTUM_KEY_HASH));
        return in.finish(() -> carried)
                .then(NodeRecord::decode)
                .then(record -> record.nodeId().equals(inviter)
                        ? Decoded.ok(new Invitation(record, expiresAtMillis, bridge, keyHash))
                        : Decoded.refused("bad-node-id", "it contains the record of a different node"))
                .then(it -> new Unverified<>(it, inviter, SignatureDomain.INVITATION, frame).verify());
    }
}
