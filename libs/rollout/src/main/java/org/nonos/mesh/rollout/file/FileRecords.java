package org.nonos.mesh.rollout.file;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.signal.CarrierSignals;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneHead;

/**
 * Holds everything in a release file except the content. The signatures of the head and of the manifests are verified, but not the receipts.
 *
 * @param label is empty in a file that carries a capsule by itself
 * @param approvals is the label's companion. It is small, so its content is here too
 */
public record FileRecords(Optional<Labelled> label, Optional<Enclosed> approvals, Capsule release) {

    /** This is room for the longest receipts, a head and the largest companion. */
    static final int MAX_BYTES = 2 << 20;

    private static final int MAX_RECEIPT_BYTES = 0xffff;

    /** @param signals lets a node without the zone's link wake the zone's followers */
    public record Labelled(ZoneHead head, Label name, CarrierSignals signals) {}

    /** @param receipts are the proofs that the manifest requires */
    public record Capsule(Manifest manifest, List<byte[]> receipts) {

        public Bytes32 id() {
            return manifest.capsuleId();
        }

        public long length() {
            return manifest.description().length();
        }
    }

    /** The capsule with a label's approvals, and its content. */
    public static final class Enclosed {

        private final Capsule capsule;
        private final byte[] content;

        public Enclosed(Capsule capsule, byte[] content) {
            this.capsule = capsule;
            this.content = content.clone();
        }

        public Capsule capsule() {
            return capsule;
        }

        public byte[] content() {
            return content.clone();
        }

        private boolean isAsSigned() {
            ShardLayout layout = capsule.manifest().description().layout();
            return content.length == capsule.length()
                    && layout.generations() == 1
                    && capsule.manifest()
                            .describes(List.of(ShardLayout.hashes(layout.shards(0, layout.split(0, content)))));
        }
    }

    /** Returns the release, and then the capsule of its approvals. */
    public List<Capsule> capsules() {
        return Stream.concat(Stream.of(release), approvals.map(Enclosed::capsule).stream())
                .toList();
    }

    public boolean isPrivate() {
        return capsules().stream().anyMatch(it -> it.manifest().isPrivate());
    }

    public byte[] encode() {
        ByteWriter out = new ByteWriter().u8(label.isPresent() ? 1 : 0);
        label.ifPresent(it -> out.bytes(it.head().encode())
                .text(it.name().text())
                .bytes32(it.signals().secret()));
        out.u8(approvals.isPresent() ? 1 : 0);
        approvals.ifPresent(it -> write(out, it.capsule).u32(it.content.length).bytes(it.content));
        return write(out, release).toArray();
    }

    private static ByteWriter write(ByteWriter out, Capsule capsule) {
        out.var(capsule.manifest().encode()).u8(capsule.receipts().size());
        capsule.receipts().forEach(out::var);
        return out;
    }

    /** Reads records of unknown origin. */
    public static Decoded<FileRecords> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        Optional<Labelled> label = in.flag() ? readLabel(in) : Optional.empty();
        Optional<Enclosed> approvals = in.flag() ? readApprovals(in) : Optional.empty();
        Optional<Capsule> release = readCapsule(in);
        if (approvals.isPresent() && label.isEmpty()) {
            in.fail("bad-records", "it has approvals without a label");
        }
        return in.finish(() -> new FileRecords(label, approvals, release.orElseThrow()));
    }

    private static Optional<Labelled> readLabel(ByteReader in) {
        Optional<ZoneHead> head = take(in, ZoneHead.decode(in.bytes(ZoneHead.BYTES)));
        Optional<Label> name = take(in, Label.parse(in.text(0xff)));
        CarrierSignals signals = new CarrierSignals(in.bytes32());
        return head.flatMap(signed -> name.map(it -> new Labelled(signed, it, signals)));
    }

    private static Optional<Enclosed> readApprovals(ByteReader in) {
        Optional<Capsule> capsule = readCapsule(in);
        byte[] content = in.bytes((int) Math.min(in.u32(), in.remaining() + 1L));
        Optional<Enclosed> approvals = capsule.map(it -> new Enclosed(it, content));
        if (!in.failed() && !approvals.orElseThrow().isAsSigned()) {
            in.fail("bad-records", "its approvals are not what their publisher has signed");
        }
        return approvals;
    }

    private static Optional<Capsule> readCapsule(ByteReader in) {
        Optional<Manifest> manifest = take(in, Manifest.decode(in.var(Manifest.MAX_BYTES)));
        int count = in.u8();
        if (count > Cargo.MAX_RECEIPTS) {
            in.fail("bad-records", "it has too many receipts");
        }
        List<byte[]> receipts =
                Stream.generate(() -> in.var(MAX_RECEIPT_BYTES)).limit(count).toList();
        return manifest.map(it -> new Capsule(it, receipts));
    }

    private static <T> Optional<T> take(ByteReader in, Decoded<T> field) {
        if (field instanceof Decoded.Refused<T>(String code, String detail)) {
            in.fail(code, detail);
        }
        return field.asOptional();
    }
}
