package org.nonos.mesh.fuzz;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.PackSink;
import org.nonos.mesh.zone.PackSource;
import org.nonos.mesh.zone.Snapshot;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneException;
import org.nonos.mesh.zone.ZoneReader;
import org.nonos.mesh.zone.ZoneWriter;

/**
 * The index and blocks of a zone. An input is a zone's content and the plaintext of two packs; the target encrypts them as a
 * hostile owner would, so that mutations reach the code behind the encryption.
 */
final class ZoneFilesTarget {

    private static final int MAX_BYTES = 4_096;
    private static final int MAX_FILES_READ = 8;
    private static final int MAX_BYTES_READ = 64;
    private static final byte[] KEY = Samples.bytes(32, 1);

    private ZoneFilesTarget() {}

    static Target<?> target() {
        SamplePacks packs = new SamplePacks();
        return Target.of(
                        "zone-files",
                        MAX_BYTES,
                        ZoneFilesTarget::read,
                        "IndexRoot.decode",
                        "IndexPage.decodeEntries",
                        "IndexPage.decodeExtents",
                        "Annex.find",
                        "AttributeTable.decode",
                        "AttributeRow.decodePage",
                        "ZonePaths.decode",
                        "Compression.inflate")
                // A root of 2 MiB is allocated as stored, inflated and sliced before it is parsed.
                .within(new Bound(16 << 20, 32))
                .seededWith(packs.input(packs.fresh), packs.input(packs.updated));
    }

    static Snapshot sampleSnapshot() {
        return new SamplePacks().updated;
    }

    private static Decoded<Integer> read(byte[] input) {
        ByteReader in = new ByteReader(input);
        Optional<Snapshot> files =
                ZoneContent.decode(in.var(MAX_BYTES)).asOptional().flatMap(ZoneContent::files);
        PackSource source = source(List.of(in.var(MAX_BYTES), in.bytes(in.remaining())));
        try {
            return files.isPresent()
                    ? Decoded.ok(walk(new ZoneReader(files.get(), source)))
                    : Decoded.refused("no-files", "");
        } catch (ZoneException e) {
            return Decoded.refused(e.code(), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int walk(ZoneReader reader) throws IOException {
        Map<String, ZoneEntry.Kind> seen = new HashMap<>(Map.of("", ZoneEntry.Kind.FOLDER));
        if (reader.folderName().contains("/")) {
            throw new Finding("gives a path as the folder's name");
        }
        reader.walk("", entry -> {
            int slash = entry.path().lastIndexOf('/');
            if (slash == 0
                    || Set.of("", ".", "..").contains(entry.path().substring(slash + 1))
                    || seen.get(entry.path().substring(0, Math.max(0, slash))) != ZoneEntry.Kind.FOLDER
                    || seen.put(entry.path(), entry.kind()) != null) {
                throw new Finding("lists a path twice, or outside the listed folders");
            }
            reader.attributes(entry);
            int length = seen.size() > MAX_FILES_READ ? 0 : (int) Math.min(entry.bytes(), MAX_BYTES_READ);
            if (reader.read(entry, entry.bytes() - length, length).readNBytes(length + 1).length != length) {
                throw new Finding("reads another length than was asked for");
            }
        });
        if (seen.size() - 1 != reader.entryCount()) {
            throw new Finding("lists another number of entries than it states");
        }
        return reader.entryCount();
    }

    private static PackSource source(List<byte[]> plain) {
        return (id, index) ->
                crypt(Cipher.ENCRYPT_MODE, Arrays.copyOf(plain.get(id.equals(Samples.hash(1)) ? 0 : 1), MAX_BYTES));
    }

    private static byte[] crypt(int mode, byte[] firstChunk) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(KEY, "AES"), new GCMParameterSpec(128, new byte[12]));
            return cipher.doFinal(firstChunk);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** An uncompressed version and a compressed update of it, both under {@link #KEY}. */
    private static final class SamplePacks implements PackSink, RandomGenerator {

        private final List<byte[]> plain = new ArrayList<>();
        private final Snapshot fresh;
        private final Snapshot updated;

        SamplePacks() {
            try {
                fresh = write(ZoneWriter.fresh(this, this), new byte[3]);
                updated = write(ZoneWriter.update(new ZoneReader(fresh, source(plain)), this, this), new byte[500]);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private static Snapshot write(ZoneWriter writer, byte[] last) throws IOException {
            writer.add(new ZoneEntry("a", ZoneEntry.Kind.FOLDER, 0), InputStream.nullInputStream());
            writer.add(
                    new ZoneEntry("a/.b", ZoneEntry.Kind.EXECUTABLE, 128),
                    FileAttributes.of(0700, 1_500_000_000),
                    new ByteArrayInputStream(Samples.bytes(128, 2)));
            writer.add(new ZoneEntry("é", ZoneEntry.Kind.FILE, last.length), new ByteArrayInputStream(last));
            writer.nameFolder("top");
            return writer.finish().snapshot();
        }

        byte[] input(Snapshot files) {
            return new ByteWriter()
                    .var(new ZoneContent(Optional.of(files), Optional.empty(), Map.of()).encodeSecret())
                    .var(plain.getFirst())
                    .bytes(plain.getLast())
                    .toArray();
        }

        @Override
        public void append(byte[] chunk) {
            byte[] padded = crypt(Cipher.DECRYPT_MODE, chunk);
            int length = padded.length;
            while (padded[length - 1] == 0) {
                length--;
            }
            plain.add(Arrays.copyOf(padded, length));
        }

        @Override
        public Bytes32 finishPack() {
            return Samples.hash(plain.size());
        }

        @Override
        public void nextBytes(byte[] bytes) {
            System.arraycopy(KEY, 0, bytes, 0, bytes.length);
        }

        @Override
        public long nextLong() {
            return 1;
        }
    }
}
