package org.nonos.mesh.state.catalogue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.CapsuleInfo;
import org.nonos.mesh.state.api.CapsulePage;
import org.nonos.mesh.state.api.CapsuleQuery;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;

/** Lists the public and the private manifests together, for this node's operator. No page reads more than a bounded number of rows. */
public record CapsuleLists(Catalogue catalogue) {

    /** Reading this many rows takes some tens of milliseconds. */
    static final int MAX_ROWS = 8_192;

    /** Holders count towards the rows, so that a page fits one message between layers whatever the limit on holders is. */
    private static final int HOLDERS_PER_ROW = 16;

    /** Up to this number, sorting the held capsules is quicker than searching an index for them. */
    private static final int MAX_SORTED = 2_048;

    /** A place in the list. Its manifest is read only if the place is needed, and is null if a filter excludes it. */
    private record Place(byte[] cursor, Supplier<@Nullable StoredManifest> manifest) {}

    private static final Comparator<Place> IN_ORDER = Comparator.comparing(Place::cursor, Arrays::compareUnsigned);

    public CapsulePage page(CapsuleQuery query, long cycle) {
        byte[] after = HexFormat.of().parseHex(query.cursor());
        Iterator<Place> publics = publicPlaces(query, after).iterator();
        Iterator<Place> privates = sorted(catalogue.privateRecords().manifests().stream(), query, after)
                .iterator();
        List<CapsuleInfo> items = new ArrayList<>();
        Place nextPublic = next(publics);
        Place nextPrivate = next(privates);
        byte[] last = after;
        for (int rows = 0; nextPublic != null || nextPrivate != null; rows++) {
            boolean isPublic =
                    nextPrivate == null || (nextPublic != null && IN_ORDER.compare(nextPublic, nextPrivate) < 0);
            Place place = Objects.requireNonNull(isPublic ? nextPublic : nextPrivate);
            StoredManifest stored = place.manifest().get();
            boolean matches = stored != null && matches(stored.manifest(), query);
            if (rows >= MAX_ROWS || (matches && items.size() == query.limit())) {
                return new CapsulePage(items, HexFormat.of().formatHex(last), total(query));
            }
            if (stored != null && matches) {
                items.add(info(stored, cycle));
                rows += items.getLast().holders().size() / HOLDERS_PER_ROW;
            }
            last = place.cursor();
            nextPublic = isPublic ? next(publics) : nextPublic;
            nextPrivate = isPublic ? nextPrivate : next(privates);
        }
        return new CapsulePage(items, "", total(query));
    }

    private static @Nullable Place next(Iterator<Place> places) {
        return places.hasNext() ? places.next() : null;
    }

    private int total(CapsuleQuery query) {
        return query.patches() ? catalogue.patchCount() : catalogue.manifestCount();
    }

    private CapsuleInfo info(StoredManifest stored, long cycle) {
        Manifest manifest = stored.manifest();
        return catalogue.info(
                stored,
                cycle,
                catalogue.holds(manifest.capsuleId()) ? manifest.description().length() : 0);
    }

    private boolean matches(Manifest manifest, CapsuleQuery query) {
        CapsuleDescription description = manifest.description();
        return PatchName.isPatch(manifest) == query.patches()
                && query.publisher().stream().allMatch(description.publisher()::equals)
                && query.name().stream().allMatch(description.name()::equals)
                && (!query.heldOnly() || catalogue.holds(manifest.capsuleId()));
    }

    private Stream<Place> publicPlaces(CapsuleQuery query, byte[] after) {
        ManifestTable manifests = catalogue.manifests();
        NavigableSet<Bytes32> held = catalogue.held();
        if (query.newestFirst() && query.heldOnly() && held.size() <= MAX_SORTED) {
            return sorted(held.stream().flatMap(id -> Stream.ofNullable(manifests.get(id))), query, after);
        }
        if (query.newestFirst()) {
            return entries(query, after)
                    .map(entry -> new Place(
                            entry.position(),
                            () -> entry.matches() && (!query.heldOnly() || held.contains(entry.capsuleId()))
                                    ? manifests.get(entry.capsuleId())
                                    : null));
        }
        Optional<Bytes32> afterId = after.length == 0 ? Optional.empty() : Optional.of(Bytes32.of(after));
        if (!query.patches() && !query.heldOnly()) {
            return manifests
                    .after(afterId)
                    .map(stored -> new Place(stored.manifest().capsuleId().toArray(), () -> stored));
        }
        Stream<Bytes32> ids = query.patches()
                ? manifests.patches().publicIds(afterId)
                : afterId.map(id -> held.tailSet(id, false)).orElse(held).stream();
        return ids.map(id -> new Place(id.toArray(), () -> manifests.get(id)));
    }

    /** Chooses the index to read. A query by publisher and name reads the publisher's index if that is small, because strangers can flood the index of a name. */
    private Stream<CapsuleIndex.Entry> entries(CapsuleQuery query, byte[] after) {
        ManifestTable manifests = catalogue.manifests();
        return query.publisher()
                .filter(publisher -> query.name().isEmpty() || manifests.countOf(publisher) <= MAX_ROWS)
                .map(publisher -> manifests.index().ofPublisher(publisher, query.name(), after))
                .or(() -> query.name().map(name -> manifests.index().ofName(name, query.publisher(), after)))
                .orElseGet(() -> manifests.index().all(after));
    }

    private Stream<Place> sorted(Stream<StoredManifest> manifests, CapsuleQuery query, byte[] after) {
        CapsuleIndex index = catalogue.manifests().index();
        return manifests
                .filter(stored -> matches(stored.manifest(), query))
                .map(stored -> new Place(
                        query.newestFirst()
                                ? index.position(stored)
                                : stored.manifest().capsuleId().toArray(),
                        () -> stored))
                .filter(place -> Arrays.compareUnsigned(place.cursor(), after) > 0)
                .sorted(IN_ORDER);
    }

    /** Returns public capsules whose names begin so. The list ends early if the previous page's last manifest has gone. */
    public List<Manifest> named(String prefix, Optional<Bytes32> after, int limit) {
        ManifestTable manifests = catalogue.manifests();
        Optional<StoredManifest> last = after.map(manifests::get);
        return after.isPresent() && last.isEmpty()
                ? List.of()
                : manifests
                        .index()
                        .namedLike(prefix, last)
                        .flatMap(id -> manifests.manifest(id).stream())
                        .limit(limit)
                        .toList();
    }
}
