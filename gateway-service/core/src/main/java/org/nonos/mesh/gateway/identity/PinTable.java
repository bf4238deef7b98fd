package org.nonos.mesh.gateway.identity;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.PostQuantumKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The post-quantum keys that other nodes must prove, by hash. Identities are free, so each source of pins has its own room, and the
 * older half of that is never evicted. Threads may share one.
 */
public final class PinTable {
    static final int MAX_PER_SOURCE = 2_048;
    private static final int MAX_CACHED_KEYS = 1_024;
    private static final Pattern ROW = Pattern.compile("([0-9a-f]{64}) ([0-9a-f]{64}) (inbound|outbound|invitation)");

    /** How a key became known; a later constant is harder for a stranger to bring about. */
    public enum Source {
        INBOUND,
        OUTBOUND,
        INVITATION;

        /** In lower case. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param refusedLinks since this process started */
    public record Pin(NodeId node, Bytes32 keyHash, Source source, long refusedLinks) {}

    private final Map<NodeId, Pin> pins = new LinkedHashMap<>();
    private final Map<Bytes32, PostQuantumKey> keys = new BoundedMap<>(MAX_CACHED_KEYS);
    private final Runnable changed;

    /** @param changed told when {@link #text} has changed; must not block */
    public PinTable(List<Pin> stored, Runnable changed) {
        stored.forEach(pin -> pins.put(pin.node(), pin));
        this.changed = changed;
    }

    /** Empty if the node is not pinned. */
    public synchronized Optional<Bytes32> hashOf(NodeId node) {
        return Optional.ofNullable(pins.get(node)).map(Pin::keyHash);
    }

    /** Whether the node is pinned to this key or to none. */
    public boolean allows(NodeId node, Bytes32 keyHash) {
        return hashOf(node).map(keyHash::equals).orElse(true);
    }

    synchronized Optional<PostQuantumKey> cachedKey(NodeId node) {
        return hashOf(node).map(keys::get);
    }

    synchronized void cache(PostQuantumKey key) {
        keys.put(key.hash(), key);
    }

    /** False if another key is pinned; that one stays. */
    public synchronized boolean pin(NodeId node, Bytes32 keyHash, Source source) {
        if (!allows(node, keyHash)) {
            return false;
        }
        Pin before = pins.get(node);
        if (before != null && before.source().compareTo(source) >= 0) {
            return true;
        }
        List<Pin> alike =
                pins.values().stream().filter(pin -> pin.source() == source).toList();
        // A pin moves only to where it cannot be evicted.
        if (before == null || alike.size() < MAX_PER_SOURCE / 2) {
            if (alike.size() >= MAX_PER_SOURCE) {
                pins.remove(alike.get(MAX_PER_SOURCE / 2).node());
            }
            pins.put(node, new Pin(node, keyHash, source, 0));
            changed.run();
        }
        return true;
    }

    /** The node's next link is trusted as its first was. */
    public synchronized void unpin(NodeId node) {
        if (pins.remove(node) != null) {
            changed.run();
        }
    }

    synchronized void countRefusal(NodeId node) {
        pins.computeIfPresent(node, (_, pin) -> new Pin(node, pin.keyHash(), pin.source(), pin.refusedLinks() + 1));
    }

    /** The oldest first. */
    public synchronized List<Pin> all() {
        return List.copyOf(pins.values());
    }

    /** One line for each pin: node id, key hash, source. */
    public String text() {
        return all().stream()
                .map(pin -> pin.node().key().hex() + " " + pin.keyHash().hex() + " "
                        + pin.source().id() + "\n")
                .collect(Collectors.joining());
    }

    /** Reads {@link #text}. */
    public static Decoded<List<Pin>> parse(String text) {
        List<Pin> read = new ArrayList<>();
        for (String line : text.lines().filter(it -> !it.isBlank()).toList()) {
            Matcher row = ROW.matcher(line.strip());
            if (!row.matches()) {
                return Decoded.refused("bad-pin", "entry " + (read.size() + 1) + " is not a valid pinned key");
            }
            read.add(new Pin(
                    NodeId.of(HexFormat.of().parseHex(row.group(1))),
                    Bytes32.of(HexFormat.of().parseHex(row.group(2))),
                    Source.valueOf(row.group(3).toUpperCase(Locale.ROOT)),
                    0));
        }
        return Decoded.ok(read);
    }
}
