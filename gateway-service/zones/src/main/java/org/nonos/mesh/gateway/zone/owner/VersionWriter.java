package org.nonos.mesh.gateway.zone.owner;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.gateway.zone.ZoneContext;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.gateway.zone.message.ChunkId;
import org.nonos.mesh.gateway.zone.remote.ChunkFetcher;
import org.nonos.mesh.gateway.zone.remote.ReadAhead;
import org.nonos.mesh.gateway.zone.store.PackStore;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.PackSink;
import org.nonos.mesh.zone.PackSource;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneReader;
import org.nonos.mesh.zone.ZoneWriter;

/** Writes the files of one version into the owner's packs. */
final class VersionWriter {
    private final ZoneContext context;
    private final PackStore packs;
    private final Bytes32 zone;
    private final StringJoiner topNames = new StringJoiner(", ");
    private int entries;
    private int files;
    private long bytes;

    VersionWriter(ZoneContext context, PackStore packs, Bytes32 zone) {
        this.context = context;
        this.packs = packs;
        this.zone = zone;
    }

    /** Fetches the packs that this node lacks after a restore, so that the update can reuse them. */
    void recover(List<Bytes32> needed, ChunkFetcher fetcher) {
        try (ReadAhead source = new ReadAhead(fetcher)) {
            for (Bytes32 pack : needed) {
                if (!packs.has(zone, pack)) {
                    int chunks = source.chunksOf(pack);
                    source.takeRange(
                            pack,
                            packs.storedChunks(zone, pack),
                            chunks,
                            (id, chunk) -> packs.append(zone, id, chunk, chunks));
                }
            }
        } catch (ZoneFailure e) {
            // The version is then written whole.
        }
    }

    WrittenVersion write(ZoneContent before, ShareRequest request, FileSource source) throws IOException {
        try (PackEncoder sink = new PackEncoder(packs, zone, context)) {
            ZoneWriter writer =
                    request.fresh() ? ZoneWriter.fresh(sink, context.random()) : reusing(before.files(), sink);
            source.writeTo((entry, content) -> {
                writer.add(entry, content);
                if (!entry.path().contains("/") && topNames.length() <= ZoneNotes.MAX_TITLE_CHARS) {
                    topNames.add(entry.path() + (entry.kind() == ZoneEntry.Kind.FOLDER ? "/" : ""));
                }
                entries++;
                files += entry.kind() == ZoneEntry.Kind.FOLDER ? 0 : 1;
                bytes += entry.bytes();
            });
            if (request.single() && (entries != 1 || files != 1)) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.BAD_INPUT, "With single=true, the archive holds one file and nothing else.");
            }
            ZoneWriter.Result result = request.single() ? writer.finishSingleFile() : writer.finish();
            return new WrittenVersion(
                    new ZoneContent(Optional.of(result.snapshot()), before.service(), before.labels()),
                    entries,
                    bytes,
                    result.addedBytes(),
                    result.retainedBytes(),
                    before.files()
                            .filter(_ -> !request.fresh())
                            .map(Snapshot::packs)
                            .orElse(List.of()),
                    context.nowMillis() + Intervals.DAY);
        }
    }

    /** The first files and folders that were written at the top level. */
    String topNames() {
        return topNames.toString();
    }

    private ZoneWriter reusing(Optional<Snapshot> previous, PackSink sink) {
        PackSource stored = (pack, index) -> packs.read(zone, new ChunkId(pack, index))
                .orElseThrow(() -> new IOException("a pack is damaged"))
                .content();
        try {
            if (previous.isPresent() && previous.get().packs().stream().allMatch(pack -> packs.has(zone, pack))) {
                return ZoneWriter.update(new ZoneReader(previous.get(), stored), sink, context.random());
            }
        } catch (IOException e) {
            // A previous version that cannot be read is replaced whole.
        }
        return ZoneWriter.create(sink, context.random());
    }
}
