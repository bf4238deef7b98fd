package org.nonos.mesh.state.catalogue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Holds the keys of private capsules, and translates between their ids and the names that other nodes see.
 *
 * <p>Anybody can write any id into a label of his own zone. A key that was only read from a label is therefore a <em>hint</em>, with which
 * this node asks but does not serve. It becomes the capsule's key when a holder has answered to it with the manifest. The keys that the
 * operator grants for her own zones count at once.
 */
public final class AccessTable {

    /** A capsule can be released in this many zones. */
    public static final int MAX_KEYS = 16;

    /** This many entries stay although their capsules are neither held, claimed nor in use. */
    static final int MAX_UNUSED = 4_096;

    private static final int MAX_ANSWERERS = 8;

    /** Says which capsule another node has asked for, and under which key. */
    public record Opened(Bytes32 capsuleId, AccessKey key) {

        public Bytes32 alias() {
            return key.alias(capsuleId);
        }
    }

    /** @param source is the node that the label names as the first to ask */
    private record Entry(List<AccessKey> keys, Optional<AccessKey> hint, Optional<NodeId> source) {

        static final Entry NONE = new Entry(List.of(), Optional.empty(), Optional.empty());
    }

    private final NodeId self;
    private final OfferReviews reviews;

    /** The entry that was changed last comes last. */
    private final Map<Bytes32, Entry> entries = new LinkedHashMap<>();

    private final Map<Bytes32, Opened> byToken = new HashMap<>();
    private final Map<Bytes32, Bytes32> byAlias = new HashMap<>();

    /** These nodes have answered a lookup with the capsule's manifest, which only a holder does. */
    private final Map<Bytes32, Set<NodeId>> answerers = new HashMap<>();

    AccessTable(NodeId self, OfferReviews reviews) {
        this.self = self;
        this.reviews = reviews;
    }

    /** Notes what a label says of a capsule. */
    public void hint(Bytes32 capsuleId, AccessKey key, NodeId source, List<Write> writes) {
        List<AccessKey> keys = keys(capsuleId);
        put(capsuleId, new Entry(keys, Optional.of(key).filter(it -> !keys.contains(it)), Optional.of(source)), writes);
    }

    /** Adds a key, and returns false if the capsule has too many. */
    public boolean grant(Bytes32 capsuleId, AccessKey key, List<Write> writes) {
        List<AccessKey> keys = Stream.concat(keys(capsuleId).stream(), Stream.of(key))
                .distinct()
                .toList();
        if (keys.size() <= MAX_KEYS) {
            put(capsuleId, new Entry(keys, Optional.empty(), source(capsuleId)), writes);
        }
        return keys.size() <= MAX_KEYS;
    }

    /** Makes this the capsule's only key. */
    public void bind(Bytes32 capsuleId, AccessKey key, List<Write> writes) {
        put(capsuleId, new Entry(List.of(key), Optional.empty(), source(capsuleId)), writes);
    }

    /** Removes a key from all capsules. */
    public void revoke(AccessKey key, List<Write> writes) {
        new LinkedHashMap<>(entries)
                .forEach((id, entry) -> put(
                        id,
                        new Entry(
                                entry.keys().stream()
                                        .filter(it -> !it.equals(key))
                                        .toList(),
                                entry.hint().filter(it -> !it.equals(key)),
                                entry.source()),
                        writes));
    }

    /** Forgets the oldest unneeded entries beyond the limit. */
    void trim(Predicate<Bytes32> needed, List<Write> writes) {
        if (entries.size() > MAX_UNUSED) {
            entries.keySet().stream().filter(needed.negate()).toList().reversed().stream()
                    .skip(MAX_UNUSED)
                    .forEach(id -> put(id, Entry.NONE, writes));
        }
    }

    private void put(Bytes32 capsuleId, Entry next, List<Write> writes) {
        Entry before = entry(capsuleId);
        if (before.equals(next)) {
            return;
        }
        for (AccessKey key : before.keys()) {
            byToken.remove(key.token(capsuleId, self));
            byAlias.remove(key.alias(capsuleId));
            reviews.add(key.alias(capsuleId));
        }
        entries.remove(capsuleId);
        if (next.keys().isEmpty() && next.hint().isEmpty()) {
            answerers.remove(capsuleId);
            writes.add(Write.delete(Tables.ACCESS, capsuleId.toArray()));
            return;
        }
        entries.put(capsuleId, next);
        for (AccessKey key : next.keys()) {
            byToken.put(key.token(capsuleId, self), new Opened(capsuleId, key));
            byAlias.put(key.alias(capsuleId), capsuleId);
        }
        ByteWriter row = new ByteWriter();
        writeList(row, next.keys().stream().map(AccessKey::secret).toList());
        writeList(row, next.hint().map(AccessKey::secret).stream().toList());
        writeList(row, next.source().map(NodeId::key).stream().toList());
        writes.add(Write.put(Tables.ACCESS, capsuleId.toArray(), row.toArray()));
    }

    private static void writeList(ByteWriter row, List<Bytes32> values) {
        row.u8(values.size());
        values.forEach(row::bytes32);
    }

    private static Stream<Bytes32> readList(ByteReader row) {
        return Stream.generate(row::bytes32).limit(row.u8());
    }

    /** Takes a row back from the store, and returns false if it is damaged. */
    public boolean restore(byte[] key, byte[] value) {
        ByteReader row = new ByteReader(value);
        Entry entry = new Entry(
                readList(row).map(AccessKey::new).toList(),
                readList(row).map(AccessKey::new).findFirst(),
                readList(row).map(NodeId::new).findFirst());
        boolean valid = key.length == Bytes32.LENGTH && row.finish(() -> entry).isOk();
        if (valid) {
            put(Bytes32.of(key), entry, new ArrayList<>());
        }
        return valid;
    }

    private Entry entry(Bytes32 capsuleId) {
        return entries.getOrDefault(capsuleId, Entry.NONE);
    }

    /** Returns the keys under which this node may serve the capsule. */
    public List<AccessKey> keys(Bytes32 capsuleId) {
        return entry(capsuleId).keys();
    }

    public Optional<AccessKey> hint(Bytes32 capsuleId) {
        return entry(capsuleId).hint();
    }

    /** Returns the key with which this node asks for the capsule and offers it. */
    public Optional<AccessKey> key(Bytes32 capsuleId) {
        return keys(capsuleId).stream().findFirst().or(() -> hint(capsuleId));
    }

    public Optional<NodeId> source(Bytes32 capsuleId) {
        return entry(capsuleId).source();
    }

    public void answered(Bytes32 capsuleId, NodeId holder) {
        if (entries.containsKey(capsuleId)) {
            answerers
                    .computeIfAbsent(capsuleId, _ -> Collections.newSetFromMap(new BoundedMap<>(MAX_ANSWERERS)))
                    .add(holder);
        }
    }

    /** Returns the other nodes that are taken to hold the capsule although they may have made no offer. */
    Stream<NodeId> holders(Bytes32 capsuleId) {
        return Stream.concat(source(capsuleId).stream(), answerers.getOrDefault(capsuleId, Set.of()).stream())
                .filter(node -> !node.equals(self));
    }

    /** Returns what a name in another node's request stands for, if it is a token for this node. */
    public Optional<Opened> open(Bytes32 token) {
        return Optional.ofNullable(byToken.get(token));
    }

    /** Returns the capsule that the name in an offer stands for. The name of a public capsule is its id. */
    public Bytes32 capsuleOf(Bytes32 offeredName) {
        return byAlias.getOrDefault(offeredName, offeredName);
    }
}
