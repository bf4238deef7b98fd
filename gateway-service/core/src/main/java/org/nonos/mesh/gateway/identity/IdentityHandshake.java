package org.nonos.mesh.gateway.identity;

import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumKey;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.link.Hello.KeyOffer;
import org.nonos.mesh.protocol.link.IdentityProof;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Post-quantum authentication of one connection, after TLS has proved the peer's Ed25519 key. */
public final class IdentityHandshake {
    private final HybridIdentity own;
    private final NodeId peer;
    private final Bytes32 session;
    private final Optional<PostQuantumKey> cachedKey;

    /** @param session as in {@link IdentityProof#signedPart} */
    public IdentityHandshake(HybridIdentity own, NodeId peer, Bytes32 session) {
        this.own = own;
        this.peer = peer;
        this.session = session;
        this.cachedKey = own.pins().cachedKey(peer);
    }

    /** For this node's HELLO. */
    public KeyOffer offer() {
        return new KeyOffer(own.postQuantum().publicKey().hash(), cachedKey.isPresent());
    }

    /** Why a HELLO with this offer ends the connection. */
    public Optional<LinkEnd> checkOffer(KeyOffer theirs) {
        return own.pins()
                .hashOf(peer)
                .filter(pinned -> !pinned.equals(theirs.keyHash()))
                .flatMap(_ -> refuse(LinkEnd.PINNED_KEY_CHANGED));
    }

    /** This node's proof, encoded. */
    public byte[] prove(KeyOffer theirs) {
        byte[] signed = IdentityProof.signedPart(own.classical().nodeId(), peer, session, own.pinnable());
        return new IdentityProof(
                        own.pinnable(),
                        own.postQuantum().sign(SignatureDomain.LINK_CERTIFICATE, signed),
                        theirs.hasPeerKey()
                                ? Optional.empty()
                                : Optional.of(own.postQuantum().publicKey()))
                .encode();
    }

    /** Why the peer's proof ends the connection. A good one pins its key, or unpins it if it asks for that. */
    public Optional<LinkEnd> checkProof(KeyOffer theirs, byte[] payload, boolean inbound) {
        if (!(IdentityProof.decode(payload) instanceof Decoded.Ok<IdentityProof>(IdentityProof proof))) {
            return refuse(LinkEnd.POST_QUANTUM_PROOF);
        }
        byte[] signed = IdentityProof.signedPart(peer, own.classical().nodeId(), session, proof.pinnable());
        Optional<PostQuantumKey> proven = proof.key()
                .or(() -> cachedKey)
                .filter(key -> key.hash().equals(theirs.keyHash())
                        && key.verify(SignatureDomain.LINK_CERTIFICATE, signed, proof.signature()));
        if (proven.isEmpty()) {
            return refuse(LinkEnd.POST_QUANTUM_PROOF);
        }
        // Another connection or an invitation may have pinned a key since the HELLO.
        if (!own.pins().pin(peer, theirs.keyHash(), inbound ? PinTable.Source.INBOUND : PinTable.Source.OUTBOUND)) {
            return refuse(LinkEnd.PINNED_KEY_CHANGED);
        }
        if (proof.pinnable()) {
            own.pins().cache(proven.get());
        } else {
            own.pins().unpin(peer);
        }
        return Optional.empty();
    }

    private Optional<LinkEnd> refuse(LinkEnd reason) {
        own.pins().countRefusal(peer);
        return Optional.of(reason);
    }
}
