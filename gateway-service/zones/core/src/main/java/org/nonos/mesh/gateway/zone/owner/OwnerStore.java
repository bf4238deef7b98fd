package org.nonos.mesh.gateway.zone.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.message.ChunkId;
import org.nonos.mesh.gateway.zone.remote.HeadAnswers;
import org.nonos.mesh.gateway.zone.store.PackStore;
import org.nonos.mesh.gateway.zone.store.RowFormat;
import org.nonos.mesh.gateway.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneReader;

/** The owner's keys, heads and packs, kept in step. */
public final class OwnerStore {
    private static final int MAX_ZONES = 4_096;

    /** Excludes other writers, and keeps packs that no head lists yet. */
    interface WriteLock extends AutoCloseable {
        @Override
        void close();
    }

    private final ZoneContext context;
    private final RowTable<OwnedZone> table;
    private final RowTable<RootKey> roots;
    private final RowTable<ZoneNotes> notes;
    private final RowTable<ZoneSource> sources;
    private final ZoneHistory history;
    private final PackStore packs;
    private final Map<String, Bytes32> byName = new ConcurrentHashMap<>();
    private final Map<Bytes32, String> writing = new HashMap<>();

    public OwnerStore(ZoneContext context, RowTable.Source tables, PackStore packs, ZoneHistory history) {
        this.context = context;
        this.table = tables.open("owned", OwnedZone.FORMAT);
        this.roots = tables.open(
                "roots",
                new RowFormat<>(
                        (key, out) -> out.bytes(key.encodeSecret()),
                        in -> RowFormat.stored(RootKey.decode(in.bytes(in.remaining())))));
        this.notes = tables.open("notes", ZoneNotes.FORMAT);
        this.sources = tables.open("sources", ZoneSource.FORMAT);
        this.history = history;
        this.packs = packs;
        table.values().forEach(this::index);
        packs.zones().stream().filter(zone -> !table.keys().contains(zone)).forEach(this::deleteUnused);
    }

    private void index(OwnedZone zone) {
        if (!zone.name().isEmpty()) {
            byName.put(zone.name(), zone.hash());
        }
    }

    public Set<Bytes32> zones() {
        return table.keys();
    }

    public Optional<OwnedZone> find(Bytes32 zone) {
        return table.get(zone);
    }

    public OwnedZone require(Bytes32 zone) {
        return find(zone).orElseThrow(OwnerStore::notOwned);
    }

    public static ZoneFailure notOwned() {
        return new ZoneFailure(
                ZoneFailure.Reason.NO_SUCH_ZONE,
                "This node does not own that zone; mesh zone list shows those that it does.");
    }

    public Optional<OwnedZone> named(Petname name) {
        return Optional.ofNullable(byName.get(name.text())).flatMap(this::find);
    }

    public PackStore packs() {
        return packs;
    }

    public ZoneHistory history() {
        return history;
    }

    /** It belongs to the name, so exclusions also apply to the zone that replaces a withdrawn one. */
    public ZoneSource sourceOf(String name) {
        return sources.get(Hashes.sha256(name.getBytes(UTF_8))).orElse(ZoneSource.NONE);
    }

    public void remember(String name, ZoneSource source) {
        if (!name.isEmpty() && !source.equals(sourceOf(name))) {
            sources.put(Hashes.sha256(name.getBytes(UTF_8)), source);
        }
    }

    public ZoneNotes notesOf(Bytes32 zone) {
        return notes.get(zone).orElse(ZoneNotes.NONE);
    }

    synchronized void annotate(Bytes32 zone, UnaryOperator<ZoneNotes> change) {
        try {
            notes.put(zone, change.apply(notesOf(zone)));
        } catch (ZoneFailure e) {
            // A full disk must not fail a change that is stored already.
        }
    }

    public boolean hasRoot(Bytes32 zone) {
        return roots.keys().contains(zone);
    }

    public RootKey root(Bytes32 zone) {
        return roots.get(zone)
                .orElseThrow(() -> new ZoneFailure(
                        ZoneFailure.Reason.CONFLICT,
                        "This node does not have the zone's root key; use the file that mesh zone export wrote."));
    }

    public void forgetRoot(Bytes32 zone) {
        roots.remove(zone);
    }

    void saveRoot(RootKey root) {
        roots.put(root.address().id().hash(), root);
    }

    synchronized WriteLock lock(Bytes32 zone, String name) {
        if (writing.containsKey(zone)
                || (!name.isEmpty()
                        && (writing.containsValue(name)
                                || !byName.getOrDefault(name, zone).equals(zone)))) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.CONFLICT, "Another command is changing this zone; try again when it has ended.");
        }
        if (!table.keys().contains(zone) && table.keys().size() >= MAX_ZONES) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_ROOM,
                    "This node owns " + MAX_ZONES + " zones; update one with --as, or wait until some have expired.");
        }
        writing.put(zone, name);
        return () -> unlock(zone);
    }

    private synchronized void unlock(Bytes32 zone) {
        writing.remove(zone);
        deleteUnused(zone);
    }

    /** Atomic, and durable when it returns. */
    synchronized OwnedZone compute(Bytes32 zone, Function<Optional<OwnedZone>, OwnedZone> change) {
        Optional<OwnedZone> old = table.get(zone);
        OwnedZone next = change.apply(old);
        if (!old.equals(Optional.of(next))) {
            table.put(zone, next);
            index(next);
        }
        return next;
    }

    /** No other change and no deletion comes between its steps. */
    synchronized <T> T atomically(Supplier<T> steps) {
        return steps.get();
    }

    OwnedZone update(Bytes32 zone, UnaryOperator<OwnedZone> change) {
        return compute(zone, old -> change.apply(old.orElseThrow(OwnerStore::notOwned)));
    }

    /** Remembers the highest head that a lookup has found. A withdrawal counts however old it is, and this node's own stands. */
    OwnedZone learn(Bytes32 zone, HeadAnswers answers) {
        return update(
                zone,
                old -> answers.heads()
                        .filter(it -> context.accepts(it) || (it.isWithdrawn() && context.isObsolete(it)))
                        .max(Comparator.naturalOrder())
                        .filter(it -> it.compareTo(old.published()) > 0)
                        .map(higher -> old.head().isWithdrawn() && !old.isOvertaken() && !higher.isWithdrawn()
                                ? withdrawal(old, higher)
                                        .asOptional()
                                        .map(old::withdrawn)
                                        .orElseGet(() -> old.after(higher))
                                : old.after(higher))
                        .orElse(old));
    }

    /** Final if the root key is here; otherwise only a rotation can follow it. */
    Decoded<ZoneHead> withdrawal(OwnedZone zone, ZoneHead latest) {
        long now = context.isMisdated(latest)
                ? context.nowMillis()
                : Math.max(context.nowMillis(), latest.signedAtMillis() + 1);
        return roots.get(zone.hash())
                .map(root -> root.withdraw(latest, now, context.random()))
                .orElseGet(() -> zone.key().withdrawEpoch(latest, now, context.random()));
    }

    synchronized void releaseIfWithdrawn(Petname name) {
        named(name).filter(it -> it.head().isWithdrawn() && !it.isOvertaken()).ifPresent(it -> {
            table.put(it.hash(), it.unnamed());
            byName.remove(name.text());
        });
    }

    /** What this node wrote stays even when it is overtaken, so that a rotation can bring it back. */
    synchronized void deleteUnused(Bytes32 zone) {
        if (writing.containsKey(zone)) {
            return;
        }
        long now = context.confirmedMillis();
        Set<Bytes32> used = new HashSet<>();
        table.get(zone)
                .filter(it -> !it.name().isEmpty() || now < it.head().expiresAtMillis())
                .ifPresent(it -> {
                    used.addAll(it.servedPacks(now));
                    used.addAll(it.written().packs());
                    if (!it.isOvertaken()) {
                        history.add(it);
                    }
                });
        if (used.isEmpty()) {
            history.purge(zone);
        }
        packs.retain(zone, history.prune(zone, used));
    }

    /** Only for a plain share. */
    synchronized void remove(Bytes32 zone) {
        roots.remove(zone);
        notes.remove(zone);
        table.remove(zone);
        deleteUnused(zone);
    }

    /** Reads files from this node's own packs. */
    ZoneReader reader(Bytes32 zone, Snapshot files) throws IOException {
        return new ZoneReader(
                files,
                (pack, index) -> packs.read(zone, new ChunkId(pack, index))
                        .orElseThrow(() -> new IOException("a pack is damaged"))
                        .content());
    }
}
