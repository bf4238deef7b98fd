package org.nonos.mesh.proof.attached;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The table of zkVM releases, indexed by the first four bytes of their proofs. Publishers and readers consult it. Relays do
 * not, so nodes with different tables never blame each other. An operator can add and revoke releases, but cannot restore
 * a revoked one: otherwise an old file of hers would undo the revocation that an upgrade brings.
 */
public final class ZkvmReleases {

    public static final int MAX_FILE_BYTES = 256 * 1024;

    private static final ZkvmReleases BUILT_IN = load();

    private final Map<Integer, ZkvmRelease> byPrefix;

    private ZkvmReleases(Map<Integer, ZkvmRelease> byPrefix) {
        this.byPrefix = Map.copyOf(byPrefix);
    }

    public static ZkvmReleases builtIn() {
        return BUILT_IN;
    }

    /** Adds the entries of a JSON file in the format of the built-in zkvm-releases.json. */
    public Decoded<ZkvmReleases> extendedWith(byte[] file) {
        if (file.length > MAX_FILE_BYTES) {
            return Decoded.refused("too-long", "a table of releases can have at most " + MAX_FILE_BYTES + " bytes");
        }
        return ReleaseFile.read(file, byPrefix).then(all -> Decoded.ok(new ZkvmReleases(all)));
    }

    /** Returns the prefixes of a zkVM's accepted releases, in a fixed order. */
    public List<Integer> acceptedPrefixes(Zkvm zkvm) {
        return byPrefix.keySet().stream()
                .filter(prefix ->
                        byPrefix.get(prefix) instanceof ZkvmRelease.Accepted release && release.zkvm() == zkvm)
                .sorted()
                .toList();
    }

    /** Finds the accepted release whose proofs begin with these four bytes. */
    public Decoded<ZkvmRelease.Accepted> find(int prefix) {
        return switch (byPrefix.get(prefix)) {
            case ZkvmRelease.Accepted release -> Decoded.ok(release);
            case ZkvmRelease.Revoked(String title, String reason) ->
                Decoded.refused(
                        "revoked-release",
                        "the proof comes from " + title + ", which is revoked: " + reason
                                + ". It must be made again with a current release");
            case null ->
                Decoded.refused(
                        "unknown-release",
                        "the proof begins with " + HexFormat.of().toHexDigits(prefix)
                                + ", which belongs to no known release of RISC Zero or SP1. Upgrade mesh, or add the release to the table as docs/reference/zkvm-releases.md describes");
        };
    }

    /** Returns the title of the accepted release that made a program's proof, or an empty string for a circuit's proof. */
    public Decoded<String> accept(AttachedProof proof) {
        if (!(proof.binding() instanceof Binding.ByJournal program)) {
            return Decoded.ok("");
        }
        return find(program.prefix())
                .then(
                        release -> release.matches(program, proof.equation().key())
                                ? Decoded.ok(release.title())
                                : Decoded.refused(
                                        "unknown-release",
                                        "the proof claims to come from " + release.title()
                                                + ", but it uses another key or other constants, so it shows nothing about the program"));
    }

    private static ZkvmReleases load() {
        try (InputStream in = Objects.requireNonNull(ZkvmReleases.class.getResourceAsStream("zkvm-releases.json"))) {
            return new ZkvmReleases(Map.of())
                    .extendedWith(in.readAllBytes())
                    .asOptional()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
