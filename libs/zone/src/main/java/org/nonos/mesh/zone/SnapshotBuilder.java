package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Completes a version whose files are written: rewrites the packs that are not worth keeping, and writes the index. */
final class SnapshotBuilder {

    /** Leaves room for the open pack, and for one more into which the index may overflow. */
    private static final int MAX_CLOSED_PACKS = Snapshot.MAX_PACKS - 2;

    /** Before more than this is rewritten, the changed content gets a pack of its own, because it is the most likely to change again. */
    private static final int MAX_MIXED_BYTES = 1 << 20;

    private final PackWriter packs;
    private final Optional<PreviousVersion> previous;
    private final List<Pack> kept = new ArrayList<>();
    private final List<IndexPage> entryPages;
    private AttributeTable attributes;
    private List<Extent> extents;

    SnapshotBuilder(
            PackWriter packs,
            Optional<PreviousVersion> previous,
            List<IndexPage> entryPages,
            AttributeTable attributes,
            List<Extent> extents) {
        this.packs = packs;
        this.previous = previous;
        this.entryPages = new ArrayList<>(entryPages);
        this.attributes = attributes;
        this.extents = extents;
        previous.ifPresent(it -> kept.addAll(it.index.allPacks()));
    }

    ZoneWriter.Result unchanged(FileIndex index) throws IOException {
        return result(index.snapshot, index.root, index.attributeTable());
    }

    ZoneWriter.Result build(boolean singleFile, String folderName) throws IOException {
        if (previous.isPresent()) {
            purge(previous.get());
            compact(previous.get().index.packs);
        }
        List<IndexPage> extentPages = writeExtentPages();
        // The root lists the packs before its own, so its pack has to be settled before it is encoded.
        int maxRootBytes = root(singleFile, extentPages).encode().length + IndexRoot.PACK_BYTES;
        IndexRoot.requireFits(maxRootBytes);
        byte[] name = folderName.getBytes(UTF_8);
        byte[] table = attributes.encode();
        packs.reserve(Annex.encodedBytes(name) + Annex.encodedBytes(table) + maxRootBytes);
        IndexRoot root = root(singleFile, extentPages);
        PackWriter.requireRoomAfter(root.otherPacks());
        packs.writeAnnex(Annex.FOLDER_NAME, name);
        packs.writeAnnex(Annex.ATTRIBUTES, table);
        Extent location = packs.write(root.encode());
        packs.finishPack();
        List<Pack> all = closedPacks();
        return result(
                new Snapshot(
                        all.stream().map(Pack::capsuleId).toList(),
                        all.getLast().key(),
                        location),
                root,
                attributes);
    }

    /**
     * Every reader gets the keys of whole packs, so no pack stays that holds replaced content. A removed file's name may lie in any unused
     * part of a pack, so after a removal only the packs without such a part stay.
     */
    private void purge(PreviousVersion before) throws IOException {
        PackCoverage used = new PackCoverage(
                Stream.of(extents.stream(), entryPages.stream().map(IndexPage::location), attributes.locations())
                        .flatMap(Function.identity()));
        boolean removes = before.losesFile(used);
        Set<Integer> replaced = before.packsWithReplacedBytes(used);
        List<Pack> dropped = kept.stream()
                .filter(pack -> removes ? !used.covers(pack) : replaced.contains(pack.number()))
                .toList();
        if (dropped.stream().mapToLong(Pack::dataBytes).sum() > MAX_MIXED_BYTES) {
            packs.finishPack();
        }
        packs.sizePacksFor(IndexRoot.end(entryPages));
        rewrite(dropped, before.index.packs);
    }

    private void compact(PackReader reader) throws IOException {
        PackUsage usage = usage(entryPages.stream(), attributes);
        rewrite(
                kept.stream()
                        .filter(pack -> 2 * usage.usedBytes(pack) < pack.dataBytes())
                        .toList(),
                reader);
        while (!kept.isEmpty() && closedPacks().size() > MAX_CLOSED_PACKS) {
            packs.sizePacksFor(Long.MAX_VALUE);
            rewrite(Compaction.choose(kept, usage::usedBytes, packs.maxDataBytes()), reader);
        }
    }

    /** Copies what the new version needs from these packs, and drops them. */
    private void rewrite(List<Pack> dropped, PackReader reader) throws IOException {
        kept.removeAll(dropped);
        ContentWriter content = new ContentWriter(packs);
        for (Extent extent : extents) {
            if (!liesIn(extent, dropped)) {
                content.add(extent);
                continue;
            }
            for (int at = 0; at < extent.length(); at += Extent.MAX_BLOCK_BYTES) {
                int count = Math.min(Extent.MAX_BLOCK_BYTES, extent.length() - at);
                content.write(new ByteArrayInputStream(reader.read(extent.slice(at, count))), count);
            }
        }
        extents = content.finish();
        List<Optional<Extent>> attributePages = new ArrayList<>();
        for (int i = 0; i < entryPages.size(); i++) {
            IndexPage page = entryPages.get(i);
            entryPages.set(i, page.movedTo(move(page.location(), dropped, reader)));
            Optional<Extent> ofPage = attributes.pages().get(i);
            attributePages.add(ofPage.isPresent() ? Optional.of(move(ofPage.get(), dropped, reader)) : ofPage);
        }
        attributes = new AttributeTable(attributePages);
    }

    private Extent move(Extent page, List<Pack> dropped, PackReader reader) throws IOException {
        return liesIn(page, dropped) ? packs.write(reader.read(page)) : page;
    }

    private PackUsage usage(Stream<IndexPage> pages, AttributeTable table) {
        return new PackUsage(extents, Stream.concat(pages.map(IndexPage::location), table.locations()));
    }

    private List<IndexPage> writeExtentPages() throws IOException {
        PageWriter pages = new PageWriter(
                packs, page -> previous.flatMap(it -> it.findPage(page)).filter(found -> liesIn(found, kept)));
        for (Extent extent : extents) {
            pages.add(extent.encode(), "", extent.length());
        }
        return pages.finish();
    }

    private static boolean liesIn(Extent extent, List<Pack> some) {
        return some.stream().anyMatch(pack -> pack.number() == extent.pack());
    }

    private List<Pack> closedPacks() {
        return Stream.concat(kept.stream(), packs.finished().stream()).toList();
    }

    private IndexRoot root(boolean singleFile, List<IndexPage> extentPages) {
        return new IndexRoot(singleFile, closedPacks(), entryPages, extentPages);
    }

    private ZoneWriter.Result result(Snapshot snapshot, IndexRoot root, AttributeTable table) {
        PackUsage usage = usage(root.pages(), table);
        return new ZoneWriter.Result(
                snapshot,
                packs.finished().stream()
                        .mapToLong(pack -> Pack.capsuleBytes(pack.dataBytes()))
                        .sum(),
                root.otherPacks().stream()
                        .mapToLong(pack -> pack.dataBytes() - usage.usedBytes(pack))
                        .sum());
    }
}
