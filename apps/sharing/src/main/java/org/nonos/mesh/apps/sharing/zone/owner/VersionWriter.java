package org.nonos.mesh.apps.sharing.zone.owner;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.remote.ChunkFetcher;
import org.nonos.mesh.apps.sharing.zone.remote.ReadAhead;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.PackSink;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneChanges;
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
    private ZoneChanges changes = new ZoneChanges(0, 0, 0, 0);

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

    WrittenVersion write(ZoneContent before, ShareRequest request, FileSource source, EarlyUpload early)
            throws IOException {
        try (early;
                PackEncoder sink = new PackEncoder(packs, zone, context, early)) {
            ZoneWriter.Result result = writeFiles(open(before.files(), request, source, sink), request, source);
            ZoneReader written = read(result.snapshot());
            written.list("", "", ZoneNotes.MAX_TITLE_CHARS)
                    .forEach(entry -> topNames.add(entry.path() + (entry.kind() == ZoneEntry.Kind.FOLDER ? "/" : "")));
            changes = changes(before.files(), written);
            source.written(new FileSource.Summary(
                    changes, before.files().equals(Optional.of(result.snapshot())), contentId(result.snapshot())));
            return new WrittenVersion(
                    new ZoneContent(Optional.of(result.snapshot()), before.service(), before.labels()),
                    written.entryCount(),
                    written.contentBytes(),
                    result.addedBytes(),
                    result.retainedBytes(),
                    before.files()
                            .filter(_ -> !request.fresh())
                            .map(Snapshot::packs)
                            .orElse(List.of()),
                    context.nowMillis() + Intervals.DAY);
        } catch (UnreadablePack e) {
            throw staleBase();
        }
    }

    private static ZoneWriter.Result writeFiles(ZoneWriter writer, ShareRequest request, FileSource source)
            throws IOException {
        source.folderName().ifPresent(writer::nameFolder);
        // Small packs show the size more exactly, so a share that is never updated does without them.
        if (request.name().isPresent() && !request.fresh()) {
            source.expectedBytes().ifPresent(writer::expect);
        }
        source.writeTo(new EntrySink() {
            @Override
            public void add(ZoneEntry entry, FileAttributes attributes, InputStream content) throws IOException {
                writer.add(entry, attributes, content);
            }

            @Override
            public void keep(String firstPath, String lastPath) throws IOException {
                if (request.fresh()) {
                    throw new ZoneFailure(
                            ZoneFailure.Reason.BAD_INPUT,
                            "With fresh=true, no files can be kept from the previous version; send all files.");
                }
                writer.keep(firstPath, lastPath);
            }
        });
        try {
            if (request.single() && !writer.hasSingleFile()) {
                throw new ZoneFailure(
                        ZoneFailure.Reason.BAD_INPUT,
                        "With single=true, the archive must hold one file and nothing else.");
            }
            return request.single() ? writer.finishSingleFile() : writer.finish();
        } catch (IllegalArgumentException e) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "The archive keeps a file without its folder; keep or send that too.");
        }
    }

    /** Returns how the written version differs from the previous one. */
    ZoneChanges changes() {
        return changes;
    }

    /** The first files and folders that were written at the top level. */
    String topNames() {
        return topNames.toString();
    }

    private ZoneWriter open(Optional<Snapshot> before, ShareRequest request, FileSource source, PackSink sink)
            throws IOException {
        if (request.fresh()) {
            return ZoneWriter.fresh(sink, context.random());
        }
        Optional<Snapshot> previous = before.filter(it -> it.packs().stream().allMatch(pack -> packs.has(zone, pack)));
        if (source.base().isPresent()) {
            Snapshot base = previous.filter(
                            it -> contentId(it).equals(source.base().get()))
                    .orElseThrow(VersionWriter::staleBase);
            return ZoneWriter.amend(read(base), sink, context.random());
        }
        try {
            if (previous.isPresent()) {
                return ZoneWriter.update(read(previous.get()), sink, context.random());
            }
        } catch (IOException e) {
            // A previous version that cannot be read is replaced whole.
        }
        return ZoneWriter.create(sink, context.random());
    }

    private ZoneChanges changes(Optional<Snapshot> before, ZoneReader written) throws IOException {
        try {
            if (before.isPresent()) {
                return ZoneChanges.between(read(before.get()), written);
            }
        } catch (IOException e) {
            // Without the previous index, every file counts as new.
        }
        return ZoneChanges.first(written);
    }

    private ZoneReader read(Snapshot version) throws IOException {
        return new ZoneReader(
                version,
                (pack, index) -> packs.read(zone, new ChunkId(pack, index))
                        .orElseThrow(UnreadablePack::new)
                        .content());
    }

    /** Clients store it, so it covers the key: nobody can match it with a head that they cannot open. */
    private static Bytes32 contentId(Snapshot version) {
        return Hashes.domain(
                "zone-base", new ZoneContent(Optional.of(version), Optional.empty(), Map.of()).encodeSecret());
    }

    private static ZoneFailure staleBase() {
        return new ZoneFailure(
                ZoneFailure.Reason.STALE_BASE,
                "The version that this update builds on is not the newest, or cannot be read here; share all files again.");
    }

    private static final class UnreadablePack extends IOException {
        private static final long serialVersionUID = 1;
    }
}
