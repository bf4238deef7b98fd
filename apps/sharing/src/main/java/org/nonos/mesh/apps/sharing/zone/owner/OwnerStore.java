package org.nonos.mesh.apps.sharing.zone.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneReader;

/**
 * The owner's keys, heads and packs, kept in step. {@link #find} returns what is committed. The methods that users' lists and names
 * rely on also see a {@link StagedShare}. Every other change of a zone commits its staged share first.
 */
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

    /** The newest version of these zones was written before a recovery, perhaps with exclusions that this node does not know. */
    private final RowTable<Boolean> recovered;

    private final CombinedZones combined;
    private final ZoneHistory history;
    private final PackStore packs;
    private final TicketTable tickets;
    private final StagedShares staged;
    private final Map<String, Bytes32> byName = new ConcurrentHashMap<>();
    private final LabelIndex labels = new LabelIndex();
    private final Map<Bytes32, String> writing = new HashMap<>();

    public OwnerStore(
            ZoneContext context, RowTable.Source tables, PackStore packs, ZoneHistory history, TicketTable tickets) {
        this.context = context;
        this.table = tables.open("owned", OwnedZone.FORMAT);
        this.roots = tables.open(
                "roots",
                new RowFormat<>(
                        (key, out) -> out.bytes(key.encodeSecret()),
                        in -> RowFormat.stored(RootKey.decode(in.bytes(in.remaining())))));
        this.notes = tables.open("notes", ZoneNotes.FORMAT);
        this.sources = tables.open("sources", ZoneSource.FORMAT);
        this.recovered = tables.open("recovered", new RowFormat<Boolean>((_, out) -> out.u8(1), ByteReader::flag));
        this.combined = new CombinedZones(tables);
        this.history = history;
        this.packs = packs;
        this.tickets = tickets;
        this.staged = new StagedShares(tables, this::apply);
        table.values().forEach(this::index);
        staged.zones().forEach(staged::tryCommit);
        packs.zones().stream().filter(zone -> !table.keys().contains(zone)).forEach(this::deleteUnused);
    }

    private void index(OwnedZone zone) {
        labels.update(zone);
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

    /** Returns whether the zone has a row that cannot be read. Its keys and packs stay, because a backup may bring the row back. */
    boolean isDamaged(Bytes32 zone) {
        return table.keys().contains(zone) && find(zone).isEmpty();
    }

    /** Returns the zones including new ones that are still staged. */
    public Set<Bytes32> listed() {
        Set<Bytes32> all = new HashSet<>(staged.zones());
        all.addAll(table.keys());
        return all;
    }

    /** Returns the zone as it will be once its staged share is committed. */
    public Optional<OwnedZone> latest(Bytes32 zone) {
        return staged.of(zone).map(StagedShare::next).or(() -> find(zone));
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
        return staged.named(name.text()).map(StagedShare::next).or(() -> storedAs(name.text()));
    }

    private Optional<OwnedZone> storedAs(String name) {
        return Optional.ofNullable(byName.get(name)).flatMap(this::find);
    }

    /** Returns the name that follows the zone's labels. A plain share gets one that is made from its hash. */
    public static Petname labelledName(OwnedZone zone) {
        return new Petname(zone.name().isEmpty() ? LabelIndex.nameOfShare(zone.hash()) : zone.name());
    }

    /** Returns the zone that has this {@link #labelledName}. */
    public Optional<OwnedZone> withLabelledName(Petname name) {
        return named(name)
                .or(() -> listed().stream()
                        .filter(zone -> LabelIndex.nameOfShare(zone).equals(name.text()))
                        .findFirst()
                        .flatMap(this::latest)
                        .filter(it -> it.name().isEmpty()));
    }

    /** Returns the labels that name capsules. */
    public List<LabelName> capsuleLabels() {
        return labels.entries()
                .flatMap(zone ->
                        zone.needed().keySet().stream().map(label -> new LabelName(label, new Petname(zone.name()))))
                .toList();
    }

    LabelIndex labels() {
        return labels;
    }

    public CombinedZones combined() {
        return combined;
    }

    public PackStore packs() {
        return packs;
    }

    public ZoneHistory history() {
        return history;
    }

    /** It belongs to the name, so exclusions also apply to the zone that replaces a withdrawn one. */
    public ZoneSource sourceOf(String name) {
        return staged.named(name).map(StagedShare::source).orElseGet(() -> storedSourceOf(name));
    }

    private ZoneSource storedSourceOf(String name) {
        return sources.get(Hashes.sha256(name.getBytes(UTF_8))).orElse(ZoneSource.NONE);
    }

    public synchronized void remember(String name, ZoneSource source) {
        commitNamed(name);
        saveSource(name, source);
    }

    private void saveSource(String name, ZoneSource source) {
        if (!name.isEmpty() && !source.equals(storedSourceOf(name))) {
            sources.put(Hashes.sha256(name.getBytes(UTF_8)), source);
        }
    }

    /** Forgets a zone's folder, which is as old as the backup, and has its next update checked for files that were excluded since. */
    synchronized void markRecovered(OwnedZone zone) {
        recovered.put(zone.hash(), true);
        remember(zone.name(), sourceOf(zone.name()).withoutPaths());
    }

    boolean isRecovered(Bytes32 zone) {
        return recovered.keys().contains(zone);
    }

    public ZoneNotes notesOf(Bytes32 zone) {
        return staged.of(zone).map(StagedShare::notes).or(() -> notes.get(zone)).orElse(ZoneNotes.NONE);
    }

    synchronized void annotate(Bytes32 zone, UnaryOperator<ZoneNotes> change) {
        try {
            if (table.keys().contains(zone)) {
                notes.put(zone, change.apply(notes.get(zone).orElse(ZoneNotes.NONE)));
            }
        } catch (ZoneFailure e) {
            // A full disk must not fail a change that is stored already.
        }
    }

    public boolean hasRoot(Bytes32 zone) {
        return staged.of(zone).flatMap(StagedShare::root).isPresent()
                || roots.keys().contains(zone);
    }

    public RootKey root(Bytes32 zone) {
        commit(zone);
        return roots.get(zone)
                .orElseThrow(() -> ZoneFailure.conflict(
                        ErrorCodes.NOT_OWN_ZONE,
                        "This node does not have the zone's root key; use the file that mesh zone export wrote."));
    }

    public void forgetRoot(Bytes32 zone) {
        commit(zone);
        roots.remove(zone);
    }

    Optional<StagedShare> staged(Bytes32 zone) {
        return staged.of(zone);
    }

    synchronized void stage(StagedShare share) {
        staged.stage(share);
    }

    /** Commits the zone's staged share, if it has one. */
    synchronized void commit(Bytes32 zone) {
        staged.commit(zone);
    }

    public synchronized void commitAll() {
        staged.zones().forEach(staged::commit);
    }

    synchronized void commitNamed(String name) {
        staged.named(name).map(StagedShare::zone).ifPresent(staged::commit);
    }

    /** Deletes the zone's staged share, and returns false if it is too late for that. */
    synchronized boolean discard(Bytes32 zone) {
        boolean inTime = staged.discard(zone);
        if (inTime) {
            tickets.discard(zone);
        }
        return inTime;
    }

    /** Exclusions and the route are stored before the head, so that no version is ever stored without them. */
    private void apply(StagedShare share) {
        Bytes32 zone = share.zone();
        tickets.commit(zone, share.choice());
        saveSource(share.next().name(), share.source());
        saveVersion(share.next(), share.root(), share.purges());
        recovered.remove(zone);
        annotate(zone, _ -> share.notes());
    }

    /**
     * Stores a version that this node has signed, and records it in the history.
     *
     * @param root the root key, if the zone is new
     * @param purges whether the earlier versions are deleted from the history
     */
    synchronized void saveVersion(OwnedZone next, Optional<RootKey> root, boolean purges) {
        Bytes32 zone = next.hash();
        root.ifPresent(it -> roots.put(zone, it));
        find(zone).ifPresent(history::add);
        save(next);
        if (purges) {
            history.purge(zone);
        }
        history.add(next);
    }

    /** A withdrawn zone gives its name up to a new zone, since its link may have leaked. */
    private void save(OwnedZone next) {
        storedAs(next.name())
                .filter(it -> !it.hash().equals(next.hash()))
                .map(OwnedZone::unnamed)
                .ifPresent(it -> {
                    table.put(it.hash(), it);
                    index(it);
                });
        if (!find(next.hash()).equals(Optional.of(next))) {
            table.put(next.hash(), next);
            index(next);
        }
    }

    /** Returns the zone that has the name and does not give it up. */
    Optional<OwnedZone> holderOf(String name) {
        return storedAs(name).filter(it -> it.name().equals(name) && (!it.head().isWithdrawn() || it.isOvertaken()));
    }

    synchronized WriteLock lock(Bytes32 zone, String name) {
        commit(zone);
        commitNamed(name);
        boolean nameIsTaken = !name.isEmpty()
                && (writing.containsValue(name)
                        || holderOf(name).filter(it -> !it.hash().equals(zone)).isPresent());
        if (writing.containsKey(zone) || nameIsTaken) {
            throw ZoneFailure.conflict(
                    ErrorCodes.IN_USE, "Another command is changing this zone; try again when it has ended.");
        }
        if (!table.keys().contains(zone) && table.keys().size() + staged.zones().size() >= MAX_ZONES) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "This node has reached its limit of " + MAX_ZONES
                            + " zones; update one with --as, or wait until some have expired.");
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
        commit(zone);
        OwnedZone next = change.apply(table.get(zone));
        save(next);
        return next;
    }

    /** Changes the zone for a visit. Returns nothing, and changes nothing, if the zone has another head by now or a staged share. */
    synchronized Optional<OwnedZone> revise(ZoneHead known, UnaryOperator<OwnedZone> change) {
        Bytes32 zone = known.zone().hash();
        return find(zone)
                .filter(it -> it.head().equals(known) && staged.of(zone).isEmpty())
                .map(_ -> update(zone, change));
    }

    /** No other change and no deletion comes between its steps. */
    synchronized <T> T atomically(Supplier<T> steps) {
        return steps.get();
    }

    OwnedZone update(Bytes32 zone, UnaryOperator<OwnedZone> change) {
        return compute(zone, old -> change.apply(old.orElseThrow(OwnerStore::notOwned)));
    }

    /** Returns the zone with the highest head that a lookup has found. A withdrawal counts however old it is, and this node's own stands. */
    OwnedZone afterLookup(OwnedZone old, HeadAnswers answers) {
        return answers.heads()
                .filter(it -> context.accepts(it) || (it.isWithdrawn() && context.isObsolete(it)))
                .max(Comparator.naturalOrder())
                .filter(it -> it.compareTo(old.published()) > 0)
                .map(higher -> old.head().isWithdrawn() && !old.isOvertaken() && !higher.isWithdrawn()
                        ? withdrawal(old, higher)
                                .asOptional()
                                .map(old::withdrawn)
                                .orElseGet(() -> old.after(higher))
                        : old.after(higher))
                .orElse(old);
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

    /** What this node wrote stays even when it is overtaken, so that a rotation can bring it back. */
    synchronized void deleteUnused(Bytes32 zone) {
        if (writing.containsKey(zone) || staged.of(zone).isPresent() || isDamaged(zone)) {
            return;
        }
        long now = context.confirmedMillis();
        Set<Bytes32> used = new HashSet<>();
        table.get(zone)
                .filter(it ->
                        !it.name().isEmpty() || now < it.head().expiresAtMillis() || context.isMisdated(it.head()))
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

    /** Deletes a plain share, or what a cancelled share has left of a new zone. */
    synchronized void remove(Bytes32 zone) {
        roots.remove(zone);
        notes.remove(zone);
        recovered.remove(zone);
        combined.forget(zone);
        table.remove(zone);
        labels.remove(zone);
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
