package org.nonos.mesh.fuzz;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.file.FileHeader;
import org.nonos.mesh.rollout.file.FileRecords;
import org.nonos.mesh.rollout.file.ReleaseFileReader;
import org.nonos.mesh.rollout.file.ReleaseFileWriter;
import org.nonos.mesh.rollout.signal.CarrierSignals;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;

/** These targets cover a release file: as it lies on a memory card, and as anybody who has its key can write it. */
final class ReleaseFileTargets {

    /** The reader allocates the records by their stated length, and verifies a head's two signatures. */
    private static final Bound RECORDS = new Bound(8 << 20, 64);

    private static final byte[] CONTENT = Samples.bytes(100, 1);
    private static final int MAX_BYTES = 24_000;

    private ReleaseFileTargets() {}

    static List<Target<?>> all() {
        FileRecords plain = new FileRecords(Optional.empty(), Optional.empty(), capsule("plain"));
        FileRecords labelled = new FileRecords(
                Optional.of(label()),
                Optional.of(new FileRecords.Enclosed(capsule(Companion.NAME), CONTENT)),
                capsule("release"));
        byte[] file = write(plain);
        return List.of(
                Target.<FileRecords>of(
                                "release-file",
                                MAX_BYTES,
                                ReleaseFileTargets::read,
                                "FileHeader.decode",
                                "FileHeader.withLength",
                                "ReleaseFileReader.records",
                                "ReleaseFileReader.content")
                        .holding(Oracle.nothingBut(List.of(file)))
                        .within(RECORDS)
                        .seededWith(file),
                Target.of("release-file-records", MAX_BYTES, FileRecords::decode, "FileRecords.decode")
                        .holding(Oracle.settles(FileRecords::encode))
                        .within(RECORDS)
                        .seededWith(plain.encode(), labelled.encode()));
    }

    private static Decoded<FileRecords> read(byte[] file) {
        ByteArrayInputStream in = new ByteArrayInputStream(file, FileHeader.BYTES, file.length);
        return FileHeader.decode(Arrays.copyOf(file, Math.min(file.length, FileHeader.BYTES)))
                .then(header -> header.keyFor(FileHeader.publicSecret())
                        .map(key -> readAll(new ReleaseFileReader(header, key, in)))
                        .orElseGet(() -> Decoded.refused("locked", "no slot opens")));
    }

    private static Decoded<FileRecords> readAll(ReleaseFileReader reader) {
        try {
            Decoded<FileRecords> records = reader.records();
            if (!records.isOk()) {
                return records;
            }
            Decoded<byte[]> part = reader.content();
            while (part.asOptional().filter(it -> it.length > 0).isPresent()) {
                part = reader.content();
            }
            return part.then(_ -> records);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] write(FileRecords records) {
        ReleaseFileWriter writer = new ReleaseFileWriter(
                records,
                new ByteArrayInputStream(CONTENT),
                FileHeader.Audience.EVERYBODY,
                List.of(FileHeader.publicSecret()),
                new Random(1));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            for (Optional<byte[]> part = writer.next(); part.isPresent(); part = writer.next()) {
                out.write(part.get());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private static FileRecords.Labelled label() {
        Random random = new Random(1);
        WorkingKey key = RootKey.generate(random).newWorkingKey(1, random);
        ZoneHead head = key.publish(
                        Optional.empty(),
                        new ZoneContent(Optional.empty(), Optional.empty(), Map.of()),
                        new HeadSettings(new Realm("fuzz"), 1_000, 0, List.of()),
                        Samples.TIME,
                        random)
                .asOptional()
                .orElseThrow();
        return new FileRecords.Labelled(head, new Label("stable"), CarrierSignals.of(key.address()));
    }

    private static FileRecords.Capsule capsule(String name) {
        ShardLayout layout = new ShardLayout(CONTENT.length, Coding.FOUR_PLUS_TWO);
        Bytes32 root =
                new ShardTree(List.of(ShardTree.leaf(ShardLayout.hashes(layout.shards(0, List.of(CONTENT)))))).root();
        CapsuleDescription description = new CapsuleDescription(
                Samples.KEY.nodeId(),
                Samples.CYCLE,
                CONTENT.length,
                layout.coding(),
                root,
                List.of(),
                name,
                "1",
                false);
        return new FileRecords.Capsule(Manifest.sign(description, Samples.KEY), List.of(Samples.bytes(40, 2)));
    }
}
