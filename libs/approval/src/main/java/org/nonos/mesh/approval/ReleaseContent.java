package org.nonos.mesh.approval;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Holds the fields of a manifest that approvals bind. They are known before the capsule is published, which its id is not. */
public record ReleaseContent(long length, int dataShards, Bytes32 shardRoot, String name, String version) {

    /** Reads a stream of at least one byte to its end, and computes the root that a node would give it. */
    public static ReleaseContent of(InputStream in, Coding coding, String name, String version) throws IOException {
        List<Bytes32> leaves = new ArrayList<>();
        byte[] generation = new byte[coding.dataShards() * ShardLayout.CHUNK_BYTES];
        long length = 0;
        for (int got = in.readNBytes(generation, 0, generation.length);
                got > 0;
                got = in.readNBytes(generation, 0, generation.length)) {
            ShardLayout layout = new ShardLayout(got, coding);
            leaves.add(ShardTree.leaf(ShardLayout.hashes(layout.shards(0, layout.split(0, generation)))));
            length += got;
        }
        return new ReleaseContent(length, coding.dataShards(), new ShardTree(leaves).root(), name, version);
    }

    /** Describes bytes that are published with the default coding. */
    public static ReleaseContent of(byte[] bytes, String name, String version) {
        try {
            return of(new ByteArrayInputStream(bytes), Coding.FOUR_PLUS_TWO, name, version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Coding coding() {
        return Coding.ofDataShards(dataShards).orElseThrow();
    }

    /** Says how a release differs from this approved one, or returns nothing if it does not. */
    public Optional<String> differenceOf(ReleaseContent actual) {
        List<String> parts = new ArrayList<>();
        if (!name.equals(actual.name)) {
            parts.add("the name \"" + actual.name + "\"");
        }
        if (!version.equals(actual.version)) {
            parts.add("the version \"" + actual.version + "\"");
        }
        if (length != actual.length) {
            parts.add(Plurals.count(actual.length, "byte") + " instead of " + length);
        } else if (dataShards != actual.dataShards) {
            parts.add(Plurals.count(actual.dataShards, "data shard") + " instead of " + dataShards);
        } else if (!shardRoot.equals(actual.shardRoot)) {
            parts.add("other content");
        }
        return Optional.of("the approvals are for version \"" + version + "\" of \"" + name
                        + "\", but this release has " + String.join(" and ", parts))
                .filter(_ -> !equals(actual));
    }

    void write(ByteWriter out) {
        out.u63(length).u8(dataShards).bytes32(shardRoot).text(name).text(version);
    }

    static ReleaseContent read(ByteReader in) {
        ReleaseContent content = new ReleaseContent(
                in.u63(),
                in.u8(),
                in.bytes32(),
                in.text(CapsuleDescription.MAX_NAME_BYTES),
                in.text(CapsuleDescription.MAX_VERSION_BYTES));
        if (Coding.ofDataShards(content.dataShards).isEmpty()
                || CapsuleDescription.textProblem(content.name, content.version).isPresent()) {
            in.fail("bad-content", "no capsule can have its coding, name or version");
        }
        return content;
    }
}
