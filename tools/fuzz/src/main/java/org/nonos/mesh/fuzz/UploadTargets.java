package org.nonos.mesh.fuzz;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.archive.TarSelection;
import org.nonos.mesh.apps.sharing.zone.archive.TarSource;
import org.nonos.mesh.protocol.secret.FoundSecret;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretScanner;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.selection.Exclusion;
import org.nonos.mesh.zone.selection.PatternException;
import org.nonos.mesh.zone.selection.SelectionRules;

/** What a user hands to the node: archives, patterns and files, which others may have made. */
final class UploadTargets {
    private static final int RECORD_BYTES = TarConstants.DEFAULT_RCDSIZE;
    private static final int MAX_TAR_BYTES = 16 * RECORD_BYTES;

    /** Buffers for each member, compiled patterns, and what a byte can inflate to. */
    private static final Bound BOUND = new Bound(4 << 20, 8_192);

    private interface TarParser {
        void read(InputStream archive) throws IOException;
    }

    private UploadTargets() {}

    static List<Target<?>> all() {
        HiddenParser inputs = HiddenParser.of("apps.hosting.service.web.run.InputArchive", "read", byte[].class);
        byte[] tar = tar();
        return List.of(
                ofTar("upload-share", "TarSource.writeTo", UploadTargets::share).seededWith(tar),
                ofTar("upload-selection", "TarSelection.leftOut", in -> TarSelection.leftOut(in, "", false, true))
                        .seededWith(tar),
                Target.of(
                                "upload-run-inputs",
                                MAX_TAR_BYTES,
                                bytes -> inputs.parse(withChecksums(bytes)),
                                "InputArchive.read")
                        .within(BOUND)
                        .seededWith(tar),
                Target.of("upload-patterns", 128, UploadTargets::patterns, "SelectionRules.enter")
                        .within(BOUND)
                        .seededWith(Samples.text("# a\n*.log\n!/a/**/[!b-d]?\n[[:digit:]]\\ x/")),
                Target.of("upload-secrets", MAX_TAR_BYTES, UploadTargets::scan, "SecretScanner.update")
                        .within(BOUND)
                        .seededWith(tar, gzip(tar), SiteArchiveTarget.sample(Zip64Mode.Never)));
    }

    private static Target<Boolean> ofTar(String name, String covers, TarParser parser) {
        Decoder<Boolean> decoder = bytes -> {
            try {
                parser.read(new ByteArrayInputStream(withChecksums(bytes)));
                return Decoded.ok(true);
            } catch (IOException | ZoneFailure e) {
                return Decoded.refused("bad-archive", "");
            }
        };
        return Target.of(name, MAX_TAR_BYTES, decoder, covers).within(BOUND);
    }

    private static void share(InputStream archive) throws IOException {
        new TarSource(archive, name -> new SecretScanner(KnownSecrets.NONE, name))
                .writeTo((_, _, content) -> content.readNBytes(MAX_TAR_BYTES));
    }

    private static Decoded<Optional<Exclusion>> patterns(byte[] file) {
        try {
            return Decoded.ok(
                    SelectionRules.of(List.of(), false).enter("", "", file).exclusion("a/[1] b", "a/[1] b", true));
        } catch (PatternException e) {
            return Decoded.refused("bad-pattern", "");
        }
    }

    private static Decoded<Optional<FoundSecret>> scan(byte[] file) {
        SecretScanner scanner = new SecretScanner(KnownSecrets.NONE, "");
        scanner.update(file, 0, file.length);
        return Decoded.ok(scanner.finish());
    }

    /** So that mutated headers are read too. */
    private static byte[] withChecksums(byte[] input) {
        byte[] tar = input.clone();
        for (int at = 0; at + RECORD_BYTES <= tar.length; at += RECORD_BYTES) {
            if (tar[at + TarConstants.MAGIC_OFFSET] == 'u') {
                int field = at + TarConstants.CHKSUM_OFFSET;
                Arrays.fill(tar, field, field + TarConstants.CHKSUMLEN, (byte) ' ');
                TarUtils.formatCheckSumOctalBytes(
                        TarUtils.computeCheckSum(Arrays.copyOfRange(tar, at, at + RECORD_BYTES)),
                        tar,
                        field,
                        TarConstants.CHKSUMLEN);
            }
        }
        return tar;
    }

    private static byte[] tar() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes, "UTF-8")) {
            tar.setAddPaxHeadersForNonAsciiNames(true);
            for (String name : List.of("in/", "in/.meshignore", "in/größe")) {
                TarArchiveEntry entry = new TarArchiveEntry(name);
                byte[] content = Samples.text(entry.isDirectory() ? "" : "*.log");
                entry.setModTime(0);
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static byte[] gzip(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
