package org.nonos.mesh.tests.zip;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.nonos.mesh.tests.zip.ZipReader.GET_FILE;
import static org.nonos.mesh.tests.zip.ZipReader.RUN;
import static org.nonos.mesh.tests.zip.ZipReader.SITE;
import static org.nonos.mesh.tests.zip.ZipReader.UNPACK;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.UnicodePathExtraField;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.nonos.mesh.capsule.TestModules;
import org.nonos.mesh.protocol.secret.SecretText;

/** Archives as tools write them, damaged ones, and ones that can be read in two ways. Offsets are those of APPNOTE §4.3. */
final class ZipCorpus {

    static final String NAME = "index.html";

    /** Of {@link #NAME} in every sample. It holds a token, for the secret scanner to find. */
    static final String CONTENT = "<p>" + SecretText.generate(new SecureRandom()) + "</p>";

    private static final String OTHER_NAME = "other.html";
    private static final String OTHER_CONTENT = "x".repeat(CONTENT.length());
    private static final String LOCAL = "PK\3\4";
    private static final String CENTRAL = "PK\1\2";
    private static final String END = "PK\5\6";

    /** @param readers those that must give {@link #CONTENT}; the others must refuse */
    record Sample(String title, byte[] zip, ZipReader... readers) {
        @Override
        public String toString() {
            return title;
        }
    }

    private ZipCorpus() {}

    static List<Sample> all() throws IOException {
        return Stream.of(wellFormed(), damaged(), ambiguous())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Sample> wellFormed() throws IOException {
        ZipReader[] all = ZipReader.values();
        return List.of(
                new Sample("stored", stored(OTHER_NAME, NAME), all),
                new Sample("folders and UTF-8", stored("café/", "café/漢", NAME), all),
                new Sample("ZIP64", zip(out -> out.setUseZip64(Zip64Mode.Always), entries(OTHER_NAME, NAME)), all),
                new Sample("long comment", zip(out -> out.setComment("c".repeat(65_535)), entries(NAME)), all),
                new Sample("padded with zeros", Arrays.copyOf(stored(NAME), 10_240), all),
                new Sample(
                        "deflated",
                        zip(out -> out.setMethod(ZipEntry.DEFLATED), entries("a", "b", "c", "d", "e", NAME)),
                        SITE,
                        RUN,
                        GET_FILE),
                new Sample(
                        "data descriptors",
                        TestModules.zip(Map.of("empty", new byte[0], NAME, bytes(CONTENT))),
                        SITE,
                        RUN,
                        GET_FILE),
                new Sample(
                        "a name in CP437",
                        zip(out -> out.setEncoding("Cp437"), entries("café", NAME)),
                        SITE,
                        GET_FILE,
                        UNPACK),
                new Sample("after a script", bytes("#!/bin/sh\n" + text(stored(NAME))), GET_FILE, UNPACK));
    }

    private static List<Sample> damaged() throws IOException {
        byte[] zip = stored(NAME);
        return List.of(
                new Sample("no directory", Arrays.copyOf(zip, text(zip).indexOf(CENTRAL))),
                new Sample("cut in the end record", Arrays.copyOf(zip, zip.length - 5)),
                new Sample("encrypted", add(add(zip, LOCAL, 6, 1), CENTRAL, 8, 1)),
                new Sample("unknown method", add(add(zip, LOCAL, 8, 77), CENTRAL, 10, 77)),
                // A site is served by ranges, which no CRC covers.
                new Sample("wrong CRC", add(add(zip, LOCAL, 14, 1), CENTRAL, 16, 1), SITE),
                new Sample("size too small", add(zip, CENTRAL, 24, -1)),
                new Sample("size too large", add(zip, CENTRAL, 24, 1)),
                new Sample("data beyond the end", add(add(zip, CENTRAL, 20, 9_999), CENTRAL, 24, 9_999)),
                new Sample("header beyond the end", add(zip, CENTRAL, 42, 9_999)),
                new Sample("another file in ..", stored("../escaped", NAME), GET_FILE));
    }

    private static List<Sample> ambiguous() throws IOException {
        String two = text(stored(OTHER_NAME, NAME));
        byte[] twice = bytes(two.replace(OTHER_NAME, NAME));
        byte[] swapped = bytes(two.replaceFirst("(?s)(" + OTHER_NAME + ")(.*?)(" + NAME + ")", "$3$2$1"));
        String decoy = text(stored(OTHER_NAME)).replace(OTHER_NAME, NAME);
        String unlisted = two.substring(0, two.indexOf(CENTRAL)) + two.substring(two.lastIndexOf(CENTRAL));
        List<ZipArchiveEntry> renamed = entries(OTHER_NAME, NAME);
        renamed.getFirst().addExtraField(new UnicodePathExtraField(NAME, bytes(OTHER_NAME)));
        renamed.getLast().addExtraField(new UnicodePathExtraField(OTHER_NAME, bytes(NAME)));
        return List.of(
                new Sample("a name twice", twice),
                new Sample("a name twice, counted once", countOneLess(twice)),
                new Sample("local headers swap the names", swapped, SITE, GET_FILE, UNPACK),
                new Sample(
                        "a file that the directory omits",
                        add(countOneLess(bytes(unlisted)), END, 12, unlisted.length() - two.length()),
                        SITE,
                        GET_FILE,
                        UNPACK),
                new Sample("after another archive", bytes(decoy + text(stored(NAME))), GET_FILE, UNPACK),
                new Sample(
                        "extra fields swap the names",
                        zip(out -> out.setUseLanguageEncodingFlag(false), renamed),
                        ZipReader.values()));
    }

    private static byte[] stored(String... names) throws IOException {
        return zip(_ -> {}, entries(names));
    }

    private static List<ZipArchiveEntry> entries(String... names) {
        return Stream.of(names).map(ZipArchiveEntry::new).toList();
    }

    private static byte[] zip(Consumer<ZipArchiveOutputStream> options, List<ZipArchiveEntry> entries)
            throws IOException {
        SeekableInMemoryByteChannel channel = new SeekableInMemoryByteChannel();
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(channel)) {
            out.setMethod(ZipEntry.STORED);
            options.accept(out);
            for (ZipArchiveEntry entry : entries) {
                byte[] content =
                        bytes(entry.isDirectory() ? "" : entry.getName().equals(NAME) ? CONTENT : OTHER_CONTENT);
                entry.setSize(content.length);
                out.putArchiveEntry(entry);
                out.write(content);
                out.closeArchiveEntry();
            }
            out.finish();
            return Arrays.copyOf(channel.array(), (int) channel.size());
        }
    }

    private static byte[] countOneLess(byte[] zip) {
        return add(add(zip, END, 8, -1), END, 10, -1);
    }

    /** Adds to 16 bits of the last record with that signature, in a copy. */
    private static byte[] add(byte[] zip, String signature, int offset, int change) {
        int at = text(zip).lastIndexOf(signature) + offset;
        ByteBuffer copy = ByteBuffer.wrap(zip.clone()).order(ByteOrder.LITTLE_ENDIAN);
        return copy.putShort(at, (short) (copy.getShort(at) + change)).array();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, ISO_8859_1);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(ISO_8859_1);
    }
}
