package org.nonos.mesh.protocol.air;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** What an object's bytes mean. Whoever it is for checks the signatures in it. */
public sealed interface Cargo {

    int MAX_RECEIPTS = 8;
    int MAX_RECORDS = 255;

    /** 40 kB, or an hour of a European LoRa channel at spreading factor 9. */
    int SENT_RECORDS = 24;

    ObjectKind kind();

    byte[] encode();

    /** {@code manifest var | count u8 | receipt var … | content}. */
    record Capsule(byte[] manifest, List<byte[]> receipts, byte[] content) implements Cargo {
        @Override
        public ObjectKind kind() {
            return ObjectKind.CAPSULE;
        }

        @Override
        public byte[] encode() {
            return write(new ByteWriter(content.length + 1_024).var(manifest), receipts)
                    .bytes(content)
                    .toArray();
        }
    }

    /** {@code count u8 | node record var …}. */
    record Records(List<byte[]> records) implements Cargo {
        @Override
        public ObjectKind kind() {
            return ObjectKind.RECORDS;
        }

        @Override
        public byte[] encode() {
            return write(new ByteWriter(), records).toArray();
        }
    }

    /** The URI as a text. */
    record Invite(String uri) implements Cargo {
        @Override
        public ObjectKind kind() {
            return ObjectKind.INVITATION;
        }

        @Override
        public byte[] encode() {
            return new ByteWriter().text(uri).toArray();
        }
    }

    /** @param receipts those that count most first */
    static Cargo ofCapsule(byte[] manifest, Stream<byte[]> receipts, byte[] content) {
        return new Capsule(manifest, receipts.limit(MAX_RECEIPTS).toList(), content);
    }

    /** @param others those that count most first */
    static Cargo ofRecords(byte[] own, Stream<byte[]> others) {
        return new Records(
                Stream.concat(Stream.of(own), others).limit(SENT_RECORDS).toList());
    }

    static Cargo ofInvitation(String uri) {
        return new Invite(uri);
    }

    static Decoded<Cargo> decode(ObjectKind kind, byte[] object) {
        ByteReader in = new ByteReader(object);
        Cargo cargo = switch (kind) {
            case CAPSULE ->
                new Capsule(in.var(Manifest.MAX_BYTES), read(in, MAX_RECEIPTS, 0xffff), in.bytes(in.remaining()));
            case RECORDS -> new Records(read(in, MAX_RECORDS, NodeRecord.MAX_BYTES));
            case INVITATION -> new Invite(in.text(Invitation.MAX_CHARS));
        };
        return in.finish(() -> cargo);
    }

    private static ByteWriter write(ByteWriter out, List<byte[]> items) {
        out.u8(items.size());
        items.forEach(out::var);
        return out;
    }

    private static List<byte[]> read(ByteReader in, int most, int mostBytes) {
        int count = in.u8();
        if (count > most) {
            in.fail("too-many-items", count + ", at most " + most);
        }
        List<byte[]> items = new ArrayList<>();
        for (int i = 0; i < count && !in.failed(); i++) {
            items.add(in.var(mostBytes));
        }
        return items;
    }
}
