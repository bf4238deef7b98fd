package org.nonos.mesh.routing.topology;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.nonos.mesh.onion.handshake.CertifiedKeys;
import org.nonos.mesh.onion.handshake.OnionKeyCertificate;
import org.nonos.mesh.onion.handshake.OnionKeyPeriod;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * The ML-DSA key of each node whose certificate has been seen, and the onion keys that it has signed. A pinned node is a hop only under
 * those onion keys. No newcomer evicts a pin: a full table takes no more, and its second half is reserved for peers and verified nodes.
 *
 * <p>Durable as {@code node id 32 -> certified keys}. The certificates, which only peers need, stay on the disk.
 */
public final class RelayPins {

    public static final String TABLE = "relaypins";
    private static final String CERTIFICATES = "certificates";
    /** Once strangers have no room left, the nodes that have signed nothing for a year are forgotten. */
    private static final int FORGOTTEN_PERIODS = 52;

    private final Nodes nodes;
    private final Rows rows;
    private final int limit;
    private final Map<NodeId, CertifiedKeys> byNode = new HashMap<>();
    private final Set<NodeId> withoutCertificate = new HashSet<>();

    public RelayPins(Nodes nodes, Rows rows, int limit) {
        this.nodes = nodes;
        this.rows = rows;
        this.limit = limit;
    }

    /** Takes a stored row, even beyond a limit that has been lowered. One that cannot be read is skipped. */
    public void restore(byte[] key, byte[] value) {
        NodeId.decode(key)
                .asOptional()
                .ifPresent(node -> CertifiedKeys.ofRow(value).ifPresent(keys -> byNode.put(node, keys)));
    }

    public static long periodOf(NodeId node, long nowMillis) {
        return OnionKeyPeriod.at(node, nowMillis).number();
    }

    // For circuits

    /** Returns whether the node's ML-DSA key has signed the onion key with this digest. This node knows its own keys. */
    public boolean vouchesFor(NodeId node, Bytes32 digest, long nowMillis) {
        CertifiedKeys keys = byNode.get(node);
        return keys == null ? node.equals(nodes.own().id()) : keys.vouchesFor(digest, periodOf(node, nowMillis));
    }

    /** Returns whether the onion key is certified, or belongs to a node that is not pinned. */
    public boolean allows(NodeId node, byte[] onionKey, long nowMillis) {
        return !isPinned(node) || vouchesFor(node, CertifiedKeys.digestOf(onionKey), nowMillis);
    }

    /** Returns whether a circuit was built with a key that a later certificate has shown to be false. */
    public boolean refutes(List<NodeId> hops, List<Bytes32> digests, long nowMillis) {
        return IntStream.range(0, digests.size())
                .anyMatch(hop -> isPinned(hops.get(hop)) && !vouchesFor(hops.get(hop), digests.get(hop), nowMillis));
    }

    /** Returns whether the node is pinned, and its certificate does not cover the present period. */
    public boolean hasLapsed(NodeId node, long nowMillis) {
        CertifiedKeys keys = byNode.get(node);
        return keys != null && !keys.covers(periodOf(node, nowMillis));
    }

    // For the exchange

    public boolean isPinned(NodeId node) {
        return byNode.containsKey(node);
    }

    /** Returns the period of the node's certificate, or 0 if there is none that covers the present one. */
    public long heldPeriod(NodeId node, long nowMillis) {
        CertifiedKeys keys = byNode.get(node);
        return keys == null || hasLapsed(node, nowMillis) ? 0 : keys.period();
    }

    public boolean hasRoomFor(NodeId node) {
        return isPinned(node)
                || 2 * byNode.size() < limit
                || (byNode.size() < limit
                        && nodes.find(node)
                                .filter(it -> it.isVerified() || it.linked())
                                .isPresent());
    }

    /** Returns what speaks against a verified certificate, or nothing if it is news. */
    public Optional<String> refusal(OnionKeyCertificate certificate, long nowMillis) {
        NodeId node = certificate.node();
        CertifiedKeys pinned = byNode.get(node);
        if (pinned != null && !pinned.keyHash().equals(certificate.keys().keyHash())) {
            return Optional.of("certificate-other-key");
        }
        if (!certificate.keys().covers(periodOf(node, nowMillis))
                || certificate.keys().period() <= heldPeriod(node, nowMillis)) {
            return Optional.of("certificate-old");
        }
        return hasRoomFor(node) ? Optional.empty() : Optional.of("pins-full");
    }

    /** Takes a certificate that {@link #refusal} says nothing against, and returns what is to be made durable. */
    public List<Write> add(OnionKeyCertificate certificate) {
        NodeId node = certificate.node();
        byNode.put(node, certificate.keys());
        withoutCertificate.remove(node);
        nodes.lapsed().remove(node);
        return List.of(
                Write.put(TABLE, node.toArray(), certificate.keys().toArray()),
                Write.put(CERTIFICATES, node.toArray(), certificate.encode()));
    }

    public Optional<byte[]> certificateOf(NodeId node) {
        return rows.get(CERTIFICATES, node.toArray()).filter(row -> row.length == OnionKeyCertificate.BYTES);
    }

    /** Forgets a pin, and returns what is to be made durable. */
    public List<Write> remove(NodeId node) {
        byNode.remove(node);
        withoutCertificate.remove(node);
        nodes.lapsed().remove(node);
        return List.of(Write.delete(TABLE, node.toArray()), Write.delete(CERTIFICATES, node.toArray()));
    }

    /** Takes the nodes with lapsed certificates out of the draws, and returns what is to be made durable. */
    public List<Write> sweep(Clocks clocks) {
        List<Write> writes = new ArrayList<>();
        nodes.lapsed().clear();
        for (Map.Entry<NodeId, CertifiedKeys> pin : new TreeMap<>(byNode).entrySet()) {
            NodeId node = pin.getKey();
            if (!hasLapsed(node, clocks.wallMillis())) {
                continue;
            }
            nodes.lapsed().add(node);
            long age = periodOf(node, clocks.earliestMillis()) - pin.getValue().period();
            if (age > FORGOTTEN_PERIODS && 2 * byNode.size() >= limit) {
                writes.addAll(remove(node));
            } else if (age > 0 && hasLapsed(node, clocks.earliestMillis()) && withoutCertificate.add(node)) {
                writes.add(Write.delete(CERTIFICATES, node.toArray()));
            }
        }
        return writes;
    }
}
