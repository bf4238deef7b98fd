package org.nonos.mesh.gateway.member;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Remembers who has joined whom. A joining node shows the hash of its invitation, which nobody else can know. The invitations in the links
 * of shares are never entered here, so a reader does not become a member. It is safe for all threads.
 */
public final class InvitationTable {
    static final int MAX_ROWS = 256;

    private final Map<Bytes32, Long> issuedUntilMillis = new BoundedMap<>(MAX_ROWS);
    private final Map<NodeId, Bytes32> accepted = new BoundedMap<>(MAX_ROWS);
    private final Set<NodeId> invited = new LinkedHashSet<>();
    private long serial;

    /** Takes an invitation that the operator has asked for. */
    public synchronized void issued(String text) {
        Invitation.parse(text).asOptional().ifPresent(it -> issuedUntilMillis.put(hash(text), it.expiresAtMillis()));
        serial++;
    }

    /** Takes an invitation that the operator has accepted. */
    public synchronized void accepted(String pasted) {
        Invitation.parse(pasted)
                .asOptional()
                .ifPresent(it -> accepted.put(it.record().nodeId(), hash(pasted)));
        serial++;
    }

    private static Bytes32 hash(String pasted) {
        return Hashes.domain(
                "invitation-claim",
                InvitationText.find(pasted).asOptional().orElseThrow().getBytes(US_ASCII));
    }

    /** Returns the payload that shows this node's invitation to the node that has issued it. */
    public synchronized Optional<byte[]> claimFor(NodeId inviter) {
        return Optional.ofNullable(accepted.get(inviter)).map(Bytes32::toArray);
    }

    /** Enters the peer if it shows a valid invitation. A full table takes nobody, so that a leaked invitation cannot evict members. */
    public synchronized void claimed(NodeId peer, byte[] payload, long wallMillis) {
        if (payload.length == Bytes32.LENGTH
                && wallMillis < issuedUntilMillis.getOrDefault(Bytes32.of(payload), Long.MIN_VALUE)
                && invited.size() < MAX_ROWS
                && invited.add(peer)) {
            serial++;
        }
    }

    /** Forgets one of the retired nodes if the table is full. */
    public synchronized void makeRoom(Set<NodeId> retired) {
        if (invited.size() >= MAX_ROWS) {
            invited.stream().filter(retired::contains).findFirst().ifPresent(invited::remove);
        }
    }

    public synchronized List<NodeId> inviters() {
        return List.copyOf(accepted.keySet());
    }

    public synchronized List<NodeId> invited() {
        return List.copyOf(invited);
    }

    /** Returns a number that grows whenever the table should be saved. */
    public synchronized long serial() {
        return serial;
    }

    public synchronized byte[] saved() {
        ByteWriter out = new ByteWriter().u16(issuedUntilMillis.size());
        issuedUntilMillis.forEach((hash, until) -> out.bytes(hash.toArray()).i64(until));
        out.u16(accepted.size());
        accepted.forEach((node, hash) -> out.bytes(node.toArray()).bytes(hash.toArray()));
        out.u16(invited.size());
        invited.forEach(node -> out.bytes(node.toArray()));
        return out.toArray();
    }

    /** Reads this node's own file, and takes nothing from one that is cut off. */
    public synchronized void restore(byte[] saved) {
        ByteReader in = new ByteReader(saved);
        for (int left = in.u16(); left > 0; left--) {
            issuedUntilMillis.put(in.bytes32(), in.i64());
        }
        for (int left = in.u16(); left > 0; left--) {
            accepted.put(new NodeId(in.bytes32()), in.bytes32());
        }
        for (int left = Math.min(MAX_ROWS, in.u16()); left > 0; left--) {
            invited.add(new NodeId(in.bytes32()));
        }
        if (in.failed()) {
            issuedUntilMillis.clear();
            accepted.clear();
            invited.clear();
        }
    }
}
