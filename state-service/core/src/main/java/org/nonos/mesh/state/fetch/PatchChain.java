package org.nonos.mesh.state.fetch;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.FetchOptions;
import org.nonos.mesh.state.api.TransferShape;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;

/**
 * A sequence of patches that turns a held capsule, or nothing, into the target.
 *
 * @param base the capsule to which the first patch is applied; it is empty if that patch has no base
 * @param answers how many answers the padded downloads of all patches take
 */
record PatchChain(Optional<Manifest> base, List<Link> links, long answers) {

    static final int MAX_LINKS = 8;

    /** The publisher decides how many patches there are, so one search looks at no more than this. */
    private static final int MAX_EXAMINED = 256;

    /** An intermediate version may be this many times as long as the target, which bounds the work that small patches can cause. */
    private static final int MAX_INTERMEDIATE_FACTOR = 4;

    /** One patch, and the capsule that it produces. */
    record Link(Manifest patch, Manifest result) {}

    /**
     * Finds the cheapest chain by Dijkstra's search, backwards from the target.
     *
     * @param isBase says whether a chain may begin with this capsule
     * @param usable says whether a patch may be fetched
     */
    static Optional<PatchChain> cheapest(
            Manifest target, Catalogue catalogue, Predicate<Bytes32> isBase, Predicate<Manifest> usable) {
        PriorityQueue<PatchChain> open = new PriorityQueue<>(Comparator.comparingLong(PatchChain::answers));
        open.add(new PatchChain(Optional.of(target), List.of(), 0));
        Set<Bytes32> reached = new HashSet<>();
        int examined = 0;
        while (!open.isEmpty()) {
            PatchChain chain = open.remove();
            if (chain.base.map(Manifest::capsuleId).map(isBase::test).orElse(true)) {
                return Optional.of(chain).filter(it -> !it.links.isEmpty());
            }
            Manifest missing = chain.base.orElseThrow();
            if (chain.mayGrow(missing, target, catalogue) && reached.add(missing.capsuleId())) {
                List<Manifest> patches = catalogue
                        .patches()
                        .leadingTo(missing)
                        .limit(MAX_EXAMINED - examined)
                        .toList();
                examined += patches.size();
                patches.stream()
                        .filter(usable)
                        .forEach(patch -> chain.precededBy(patch, catalogue).ifPresent(open::add));
            }
        }
        return Optional.empty();
    }

    private boolean mayGrow(Manifest missing, Manifest target, Catalogue catalogue) {
        return links.size() < MAX_LINKS
                && missing.description().length()
                        <= MAX_INTERMEDIATE_FACTOR * target.description().length()
                && (links.isEmpty()
                        || missing.isPrivate()
                        || catalogue.manifests().contains(missing.capsuleId()));
    }

    /** Returns nothing if the patch's base is unknown, or has another publisher. */
    private Optional<PatchChain> precededBy(Manifest patch, Catalogue catalogue) {
        Optional<Bytes32> baseId = PatchName.of(patch.description()).flatMap(PatchName::base);
        Optional<Manifest> earlier = baseId.map(catalogue::manifest)
                .map(Tables.StoredManifest::manifest)
                .filter(it ->
                        it.description().publisher().equals(patch.description().publisher()));
        if (baseId.isPresent() && earlier.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new PatchChain(
                earlier,
                Stream.concat(Stream.of(new Link(patch, base.orElseThrow())), links.stream())
                        .toList(),
                answers
                        + TransferShape.of(patch.description().layout(), FetchOptions.Profile.FRUGAL)
                                .answers()));
    }

    List<Manifest> patches() {
        return links.stream().map(Link::patch).toList();
    }

    long patchBytes() {
        return links.stream()
                .mapToLong(link -> link.patch().description().length())
                .sum();
    }

    long resultBytes() {
        return links.stream()
                .mapToLong(link -> link.result().description().length())
                .sum();
    }
}
