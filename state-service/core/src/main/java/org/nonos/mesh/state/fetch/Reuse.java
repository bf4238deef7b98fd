package org.nonos.mesh.state.fetch;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.MissingChunk;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.fetch.Leg.Want;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.reuse.IndexPage;
import org.nonos.mesh.state.swarm.PartialCopy;

/**
 * The first part of a public fetch by a node that has a listed copy of another version of the capsule. It gets the index from the
 * holders, and has the shell copy the chunks that both versions share. No shard is requested until that is over.
 */
final class Reuse {

    /**
     * The index is fetched and searched in batches, so that its memory does not grow with the capsule. A batch has this many pages for
     * each generation that a fetch may keep open. By default it describes 8 GiB or more, and takes about 40 MB.
     */
    private static final int BATCH_PAGES_PER_GENERATION = 8;

    /** After this time a page is asked of another leg too. */
    private static final long LATE_MILLIS = 2_000;

    /** Holders close a stream after 30 s of silence, so an idle leg asks for the receipts, which is a short exchange. */
    private static final long KEEP_ALIVE_MILLIS = 10_000;

    private enum Stage {
        UNDECIDED,
        INDEX,
        SEARCH,
        OVER
    }

    private final String transferId;
    private final Manifest manifest;
    private final ShardLayout layout;
    private final Catalogue catalogue;
    private final GenerationWindow window;
    private final PartialCopy copy;
    private final BitSet missingPages = new BitSet();
    private final Map<Integer, Long> askedAtMillis = new HashMap<>();
    private final Map<Integer, IndexPage.Entry> entries = new TreeMap<>();
    private final int batchPages;
    private Stage stage;
    private int nextPage;
    private long indexedBytes;

    /** @param whole false for a range, which stores nothing and so reuses nothing */
    Reuse(
            String transferId,
            Manifest manifest,
            boolean whole,
            Catalogue catalogue,
            Limits limits,
            GenerationWindow window,
            PartialCopy copy) {
        this.copy = copy;
        this.batchPages = BATCH_PAGES_PER_GENERATION * limits.maxGenerations();
        this.transferId = transferId;
        this.manifest = manifest;
        this.layout = manifest.description().layout();
        this.catalogue = catalogue;
        this.window = window;
        this.stage = whole ? Stage.UNDECIDED : Stage.OVER;
    }

    /** Called whenever the fetch may make requests. The disk has been searched by then, and room is reserved. */
    void advance(Effects<StateEffect> out) {
        if (stage == Stage.UNDECIDED) {
            decide();
        }
        if (stage == Stage.INDEX && missingPages.isEmpty()) {
            previousVersion(manifest, catalogue).ifPresentOrElse(previous -> search(previous, out), this::end);
        }
    }

    /** Returns whether the fetch will need an index, or is still working with one. */
    boolean isPending() {
        return stage == Stage.UNDECIDED ? isWorthwhile() : !isOver();
    }

    private boolean isWorthwhile() {
        return window.missingGenerations() > IndexPage.count(layout)
                && !catalogue.marks().isUnlisted(manifest.capsuleId())
                && previousVersion(manifest, catalogue).isPresent();
    }

    private void decide() {
        if (isWorthwhile()) {
            beginBatch();
        } else {
            end();
        }
    }

    /** Skips the pages whose generations are all stored, and ends if no other page is left. */
    private void beginBatch() {
        end();
        while (missingPages.isEmpty() && nextPage < IndexPage.count(layout)) {
            for (int end = Math.min(IndexPage.count(layout), nextPage + batchPages); nextPage < end; nextPage++) {
                missingPages.set(
                        nextPage,
                        !new IndexPage(layout, nextPage).generations().stream().allMatch(window::isStored));
            }
        }
        stage = missingPages.isEmpty() ? Stage.OVER : Stage.INDEX;
    }

    /**
     * The chunks that a fetch asks for tell the holder what this node has. Only a copy that others may know of can
     * show in that way, and only one of the same publisher, who could otherwise test for any content that it guesses.
     */
    static Optional<Manifest> previousVersion(Manifest manifest, Catalogue catalogue) {
        CapsuleDescription wanted = manifest.description();
        return catalogue
                .heldOrInUse()
                .filter(catalogue::isListed)
                .map(catalogue::manifest)
                .filter(Objects::nonNull)
                .map(Tables.StoredManifest::manifest)
                .filter(held -> held.description().publisher().equals(wanted.publisher())
                        && held.description().name().equals(wanted.name()))
                .max(Comparator.comparingLong(
                                (Manifest held) -> held.description().publishedCycle())
                        .thenComparing(Manifest::capsuleId));
    }

    /** A leg gets one page at a time, because its holder may have to read all of the page's content first. */
    Optional<Want> next(Leg leg, long nowMillis) {
        if (leg.waits()) {
            return Optional.empty();
        }
        if (leg.quietMillis(nowMillis) > KEEP_ALIVE_MILLIS) {
            return Optional.of(new Want.Proofs());
        }
        return missingPages.stream()
                .boxed()
                .min(Comparator.comparingLong(this::askedAtMillis))
                .filter(page -> askedAtMillis(page) < nowMillis - LATE_MILLIS)
                .map(Want.Index::new);
    }

    private long askedAtMillis(int page) {
        return askedAtMillis.getOrDefault(page, Long.MIN_VALUE);
    }

    void asked(int page, long nowMillis) {
        askedAtMillis.put(page, nowMillis);
    }

    /** A leg has answered for the page, or will not. */
    void settled(int page) {
        askedAtMillis.remove(page);
    }

    /** Returns false if the answer is not the page that the manifest commits to. */
    boolean take(int number, StreamMessage.Index answer) {
        IndexPage page = new IndexPage(layout, number);
        Optional<List<IndexPage.Entry>> proved =
                page.check(answer, manifest.description().shardRoot());
        if (proved.isPresent() && stage == Stage.INDEX && missingPages.get(number)) {
            missingPages.clear(number);
            keep(page, proved.get(), answer.path());
        }
        return proved.isPresent();
    }

    private void keep(IndexPage page, List<IndexPage.Entry> proved, List<Bytes32> pathOfPage) {
        ShardTree subtree = new ShardTree(
                proved.stream().map(entry -> ShardTree.leaf(entry.hashes())).toList());
        for (int i = 0; i < proved.size(); i++) {
            int generation = page.firstGeneration() + i;
            indexedBytes += layout.bytesOf(generation);
            if (!window.isStored(generation)) {
                entries.put(generation, proved.get(i));
                copy.proved(
                        generation,
                        Stream.concat(subtree.path(i).stream(), pathOfPage.stream())
                                .toList());
            }
        }
    }

    /** Returns how much content the holders have read for the index, while a batch of it is arriving. */
    long indexedBytes() {
        return stage == Stage.INDEX ? indexedBytes : 0;
    }

    private void search(Manifest previous, Effects<StateEffect> out) {
        stage = Stage.SEARCH;

        List<MissingChunk> missing = new ArrayList<>();
        entries.forEach((generation, entry) -> IntStream.range(0, layout.chunksOf(generation))
                .forEach(shard -> missing.add(new MissingChunk(
                        layout.firstChunkOf(generation) + shard,
                        entry.checksums().get(shard),
                        entry.hashes().get(shard)))));
        out.add(new StateEffect.ReuseChunks(
                transferId,
                manifest.capsuleId(),
                layout,
                previous.capsuleId(),
                previous.description().length(),
                missing));
    }

    boolean isSearching() {
        return stage == Stage.SEARCH;
    }

    /** These chunks are verified and durable. Returns the records of the generations that they complete. */
    List<Write> copied(BitSet chunks) {
        window.reuse(chunks);
        entries.keySet().stream().filter(window::isStored).forEach(copy::stored);
        List<Write> writes = entries.entrySet().stream()
                .filter(entry -> window.isStored(entry.getKey()))
                .map(entry -> Tables.generation(
                        manifest.capsuleId(), entry.getKey(), entry.getValue().hashes()))
                .toList();
        beginBatch();
        return writes;
    }

    /** The capsule's file was deleted, so the result of a search that is still running is ignored. */
    void evicted() {
        if (stage == Stage.SEARCH) {
            end();
        }
    }

    private void end() {
        stage = Stage.OVER;
        entries.clear();
    }

    boolean isOver() {
        return stage == Stage.OVER;
    }
}
