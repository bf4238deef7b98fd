package org.nonos.mesh.state.fetch;

import java.util.Optional;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.message.SwarmOffer;
import org.nonos.mesh.state.swarm.PartialCopy;

/** Decides whether a fetch serves others while it runs, and keeps the signed offer with which the fetch joins a swarm. */
final class SwarmMembership {

    private static final long RENEWAL_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 5_000;

    /** The first question in a swarm waits this long for the signature, and then goes out without an offer. */
    private static final long SIGNING_MILLIS = 1_000;

    private final String transferId;
    private final Bytes32 capsuleId;
    private final NodeId publisher;
    private final Transfer.Parts parts;
    private final boolean willing;
    private Optional<SwarmOffer> offer = Optional.empty();
    private long signAtMillis = Long.MIN_VALUE;
    private long awaitedUntilMillis = Long.MIN_VALUE;

    /** @param whole is false for a range, which never serves */
    SwarmMembership(String transferId, Manifest manifest, boolean whole, Transfer.Parts parts) {
        this.transferId = transferId;
        this.capsuleId = manifest.capsuleId();
        this.publisher = manifest.description().publisher();
        this.parts = parts;
        // A fetch that began unlisted never joins, even if it is made public later, because its circuits must not name
        // this node.
        this.willing = whole
                && manifest.description().length() > SwarmFetch.MAX_SMALL_BYTES
                && parts.timing().serveWhileFetching()
                && mayServe();
    }

    boolean isSharing() {
        return willing && mayServe();
    }

    private boolean mayServe() {
        return parts.catalogue().mayServe(capsuleId) && !isPublisherUnbound();
    }

    private boolean isPublisherUnbound() {
        return parts.catalogue().proofs().unboundPublishers().contains(publisher);
    }

    /** Stops serving if another capsule of the same publisher has contradicted its proof since this fetch began. */
    void review() {
        if (willing && isPublisherUnbound()) {
            parts.swarms().fetchEnded(capsuleId, false);
        }
    }

    /** Lets other nodes read from the copy, if this fetch shares. */
    void begin(PartialCopy copy) {
        if (willing) {
            parts.swarms().fetchBegan(capsuleId, copy);
        }
    }

    void end() {
        if (willing) {
            parts.swarms().fetchEnded(capsuleId, offer.isPresent());
        }
    }

    /** Has the offer signed or renewed if that is due. */
    void renew(long nowMillis, Effects<StateEffect> out) {
        if (nowMillis >= signAtMillis && isSharing()) {
            signAtMillis = nowMillis + RETRY_MILLIS;
            awaitedUntilMillis = nowMillis + SIGNING_MILLIS;
            out.add(new StateEffect.SignSwarmOffer(
                    transferId,
                    parts.catalogue().offeredName(capsuleId),
                    parts.time().nowMillis() + SwarmOffer.LIFETIME_MILLIS));
        }
    }

    void signed(Optional<SwarmOffer> signed, long nowMillis) {
        awaitedUntilMillis = Long.MIN_VALUE;
        if (signed.isPresent()) {
            offer = signed;
            signAtMillis = nowMillis + RENEWAL_MILLIS;
        }
    }

    boolean awaitsSignature(long nowMillis) {
        return offer.isEmpty() && nowMillis < awaitedUntilMillis;
    }

    /** Returns the offer for a GET_HAVE, or no bytes if this fetch only reads. */
    byte[] encodedOffer() {
        return offer.filter(_ -> isSharing()).map(SwarmOffer::encode).orElseGet(() -> new byte[0]);
    }
}
