package org.nonos.mesh.approval;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Optional;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;

/**
 * Carries a label's approvals as an ordinary capsule under a second label. A capsule may be public and names its publisher, so the approvals
 * are encrypted for those who have the zone's link. Otherwise a mirror could tell whose zone it stores.
 */
public final class Companion {

    public static final String NAME = "mesh-approvals";
    public static final String VERSION = "1";
    public static final String LABEL_ENDING = "--approvals";

    /** This is room for the longest chain, and for a signature of each member of the largest policy. */
    public static final int MAX_BYTES = 160 * 1024;

    private Companion() {}

    /** Returns the label of a label's companion, or nothing if that would be too long. */
    public static Optional<Label> labelOf(Label label) {
        return Label.parse(label.text() + LABEL_ENDING).asOptional();
    }

    /** Returns the companion that a zone names for a label. */
    public static Optional<Bytes32> in(ZoneContent zone, Label label) {
        return labelOf(label).map(zone.labels()::get).orElse(null) instanceof LabelTarget.Capsule(Bytes32 id, var _)
                ? Optional.of(id)
                : Optional.empty();
    }

    /** Returns whether a manifest can be a companion's. No other capsule may be fetched as one. */
    public static boolean isPlausible(ReleaseContent manifest) {
        return manifest.name().equals(NAME) && manifest.length() <= MAX_BYTES;
    }

    /** The same approvals give the same bytes, so a repeated publish can reuse its capsule. */
    public static byte[] seal(Approvals approvals, ZoneAddress zone) {
        byte[] plaintext = approvals.encode();
        Bytes32 salt = derive("approval-companion-salt", zone, Hashes.sha256(plaintext));
        return new ByteWriter()
                .bytes32(salt)
                .bytes(SingleUseCipher.seal(key(zone, salt), plaintext))
                .toArray();
    }

    /** Decrypts approvals, and does not verify them. */
    public static Decoded<Approvals> open(byte[] sealed, ZoneAddress zone) {
        ByteReader in = new ByteReader(sealed);
        return SingleUseCipher.open(key(zone, in.bytes32()), in.bytes(in.remaining()))
                .map(Approvals::decode)
                .orElseGet(() -> Decoded.refused("bad-companion", "it is not encrypted for this zone"));
    }

    private static byte[] key(ZoneAddress zone, Bytes32 salt) {
        return derive("approval-companion-key", zone, salt).toArray();
    }

    private static Bytes32 derive(String domain, ZoneAddress zone, Bytes32 input) {
        return Hashes.domain(domain, zone.secretText().getBytes(US_ASCII), input.toArray());
    }
}
