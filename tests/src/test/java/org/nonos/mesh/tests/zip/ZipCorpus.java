package org.nonos.mesh.tests.zip;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.nonos.mesh.tests.zip.ZipReader.FOLLOW;
import static org.nonos.mesh.tests.zip.ZipReader.GET_FILE;
import static org.nonos.mesh.tests.zip.ZipReader.GET_FOLDER;
import static org.nonos.mesh.tests.zip.ZipReader.GET_UNPACK;
import static org.nonos.mesh.tests.zip.ZipReader.RUN;
import static org.nonos.mesh.tests.zip.ZipReader.SITE;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.UnicodePathExtraField;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.nonos.mesh.capsule.TestModules;

/**
 * Builds archives as tools write them, damaged ones, and ones that can be read in two ways. Offsets are those of APPNOTE §4.3. A capsule
 * is either a site or a program, so the table is built once with each kind of main file.
 */
final class ZipCorpus {

    private static final String NAME = "dir/found.html";
    private static final String OTHER_NAME = "dir/other.html";
    private static final String LOCAL = "PK\3\4";
    private static final String CENTRAL = "PK\1\2";
    private static final String END = "PK\5\6";
    private static final int HAS_DESCRIPTOR = 8;

    private static final Set<ZipReader> ALL = EnumSet.allOf(ZipReader.class);
    private static final Set<ZipReader> NONE = Set.of();
    private static final Set<ZipReader> COMMANDS = Set.of(GET_FILE, GET_FOLDER, GET_UNPACK, FOLLOW);

    /** A compressed archive is unpacked only on request. */
    private static final Set<ZipReader> COMPRESSED = allBut(GET_FOLDER);

    /** These readers write no tree, so they do not mind what a disk cannot hold safely. */
    private static final Set<ZipReader> WITHOUT_DISK = Set.of(SITE, RUN, GET_FILE);

    /** @param readers must give the content for the path, and the others must refuse */
    record Sample(String title, byte[] zip, String path, Set<ZipReader> readers) {
        Sample(String title, byte[] zip, Set<ZipReader> readers) {
            this(title, zip, NAME, readers);
        }

        @Override
        public String toString() {
            return title;
        }
    }

    private final String mainName;
    private final byte[] main;
    private final String content;

    private ZipCorpus(String mainName, byte[] main, String content) {
        this.mainName = mainName;
        this.main = main;
        this.content = content;
    }

    static List<Sample> ofSites(String content) throws IOException {
        return new ZipCorpus("index.html", bytes("home"), content).all();
    }

    static List<Sample> ofPrograms(byte[] module, String content) throws IOException {
        return new ZipCorpus("main.wasm", module, content).all();
    }

    private List<Sample> all() throws IOException {
        return Stream.of(formats(), names(), damaged(), unsafe(), ambiguous())
                .flatMap(List::stream)
                .toList();
    }

    private List<Sample> formats() throws IOException {
        byte[] zip64 = zip(out -> out.setUseZip64(Zip64Mode.Always), entries(OTHER_NAME, NAME));
        return List.of(
                new Sample("stored", stored(OTHER_NAME, NAME), ALL),
                new Sample("ZIP64", zip64, ALL),
                new Sample("long comment", zip(out -> out.setComment("c".repeat(65_535)), entries(NAME)), ALL),
                new Sample("padded with zeros", Arrays.copyOf(stored(NAME), 10_240), ALL),
                new Sample(
                        "deflated",
                        zip(out -> out.setMethod(ZipEntry.DEFLATED), entries("a", "b", "c", "d/", NAME)),
                        COMPRESSED),
                new Sample("data descriptors", streamed(Zip64Mode.Never), COMPRESSED),
                new Sample("ZIP64 data descriptors", streamed(Zip64Mode.Always), COMPRESSED),
                new Sample("stored with a data descriptor", storedWithDescriptor(), ALL),
                new Sample("after a script", bytes("#!/bin/sh\n" + text(stored(NAME))), COMMANDS),
                new Sample("ZIP64 after a script", bytes("#!/bin/sh\n" + text(zip64)), COMMANDS));
    }

    private List<Sample> names() throws IOException {
        String dotted = "./" + mainName;
        byte[] backslash = bytes(text(stored(NAME)).replace(NAME, "dir\\found.html"));
        ZipArchiveEntry onUnix = new ZipArchiveEntry("a_found");
        onUnix.setUnixMode(0100644);
        return List.of(
                new Sample("folders and UTF-8", stored("café/", "café/found漢"), "café/found漢", ALL),
                new Sample("CP437", zip(out -> out.setEncoding("Cp437"), entries("foundé")), "foundé", ALL),
                new Sample(
                        "UTF-8 without its flag",
                        zip(out -> out.setUseLanguageEncodingFlag(false), entries("foundé")),
                        "foundé",
                        ALL),
                new Sample("bsdtar's dots", zip(_ -> {}, plain("./", dotted, "./dir/", "./" + NAME)), ALL),
                new Sample("some dots and empty parts", zip(_ -> {}, plain(dotted, "a", "dir/.//found.html")), ALL),
                new Sample("a folder twice", stored("dir/", "./dir/", NAME), ALL),
                new Sample("Finder's resource forks", stored("__MACOSX/", "__MACOSX/dir/._other.html", NAME), ALL),
                new Sample(
                        "PowerShell's backslashes",
                        bytes(text(zip(_ -> {}, plain(dotted, NAME)))
                                .replace(dotted, ".\\" + mainName)
                                .replace(NAME, "dir\\found.html")),
                        ALL),
                // Release 0.4.0 runs this archive, so its program must go on seeing the name as it was written.
                new Sample("backslashes beside the module", backslash, allBut(RUN)),
                new Sample("backslashes, as the module sees them", backslash, "dir\\found.html", Set.of(RUN)),
                new Sample(
                        "a backslash from Unix is no separator",
                        bytes(text(zip(_ -> {}, with(onUnix))).replace("a_found", "a\\found")),
                        "a/found",
                        NONE));
    }

    private List<Sample> damaged() throws IOException {
        byte[] zip = stored(NAME);
        byte[] deflated = zip(out -> out.setMethod(ZipEntry.DEFLATED), entries(NAME));
        return List.of(
                new Sample("no directory", Arrays.copyOf(zip, text(zip).indexOf(CENTRAL)), NONE),
                new Sample("cut in the end record", Arrays.copyOf(zip, zip.length - 5), NONE),
                new Sample("encrypted", add(add(zip, LOCAL, 6, 1), CENTRAL, 8, 1), NONE),
                new Sample("unknown method", add(add(zip, LOCAL, 8, 77), CENTRAL, 10, 77), NONE),
                new Sample(
                        "another file is encrypted",
                        add(add(stored(NAME, OTHER_NAME), LOCAL, 6, 1), CENTRAL, 8, 1),
                        Set.of(GET_FILE)),
                // A site is served by ranges, which no CRC covers.
                new Sample("wrong CRC", add(add(zip, LOCAL, 14, 1), CENTRAL, 16, 1), Set.of(SITE)),
                new Sample("size too small", add(zip, CENTRAL, 24, -1), NONE),
                new Sample("size too large", add(zip, CENTRAL, 24, 1), NONE),
                new Sample("inflates to less", add(add(deflated, LOCAL, 22, 1), CENTRAL, 24, 1), NONE),
                new Sample("data beyond the end", add(add(zip, CENTRAL, 20, 9_999), CENTRAL, 24, 9_999), NONE),
                new Sample("header beyond the end", add(zip, CENTRAL, 42, 9_999), NONE));
    }

    private List<Sample> unsafe() throws IOException {
        ZipArchiveEntry link = new ZipArchiveEntry("link");
        link.setUnixMode(0120777);
        byte[] last = zip(out -> out.setMethod(ZipEntry.DEFLATED), entries(NAME, OTHER_NAME));
        byte[] parent = stored("../escaped", NAME);
        return List.of(
                new Sample("another file in ..", parent, Set.of(GET_FILE)),
                new Sample("another file in ..\\", bytes(text(parent).replace("../", "..\\")), Set.of(GET_FILE)),
                new Sample("another file in /", stored("/escaped", NAME), Set.of(GET_FILE)),
                new Sample("the file itself in ..", stored("../found"), "../found", NONE),
                new Sample(
                        "a file below a symbolic link",
                        zip(_ -> {}, with(link, new ZipArchiveEntry("link/escaped"), new ZipArchiveEntry(NAME))),
                        WITHOUT_DISK),
                new Sample("a file and a folder of one name", stored("a", "a/b", NAME), WITHOUT_DISK),
                new Sample(
                        "another file expands to 1 GiB",
                        add(add(last, LOCAL, 24, 0x4000), CENTRAL, 26, 0x4000),
                        Set.of(GET_FILE)));
    }

    private List<Sample> ambiguous() throws IOException {
        String two = text(stored(OTHER_NAME, NAME));
        byte[] twice = bytes(two.replace(OTHER_NAME, NAME));
        byte[] swapped = bytes(two.replaceFirst("(?s)(" + OTHER_NAME + ")(.*?)(" + NAME + ")", "$3$2$1"));
        String decoy = text(stored(OTHER_NAME)).replace(OTHER_NAME, NAME);
        List<ZipArchiveEntry> renamed = entries(OTHER_NAME, NAME);
        renamed.get(1).addExtraField(new UnicodePathExtraField(NAME, bytes(OTHER_NAME)));
        renamed.get(2).addExtraField(new UnicodePathExtraField(OTHER_NAME, bytes(NAME)));
        return List.of(
                new Sample("a name twice", twice, NONE),
                new Sample("a name twice, counted once", countOneLess(twice), NONE),
                new Sample("a name twice, once with a dot", stored(NAME, "./" + NAME), NONE),
                new Sample("local headers swap the names", swapped, allBut(RUN)),
                new Sample("the directory omits a file", withoutOther(two), allBut(RUN)),
                new Sample(
                        "the directory omits the last file", withoutOther(text(stored(NAME, OTHER_NAME))), allBut(RUN)),
                new Sample("after another archive", bytes(decoy + text(stored(NAME))), COMMANDS),
                new Sample(
                        "extra fields swap the names",
                        zip(out -> out.setUseLanguageEncodingFlag(false), renamed),
                        ALL));
    }

    private static Set<ZipReader> allBut(ZipReader reader) {
        return EnumSet.complementOf(EnumSet.of(reader));
    }

    private byte[] stored(String... names) throws IOException {
        return zip(_ -> {}, entries(names));
    }

    /** The main file comes first. */
    private List<ZipArchiveEntry> entries(String... names) {
        return with(plain(names).toArray(ZipArchiveEntry[]::new));
    }

    private List<ZipArchiveEntry> with(ZipArchiveEntry... others) {
        List<ZipArchiveEntry> all = new ArrayList<>(plain(mainName));
        all.addAll(List.of(others));
        return all;
    }

    private static List<ZipArchiveEntry> plain(String... names) {
        return Stream.of(names).map(ZipArchiveEntry::new).toList();
    }

    private byte[] zip(Consumer<ZipArchiveOutputStream> options, List<ZipArchiveEntry> entries) throws IOException {
        SeekableInMemoryByteChannel channel = new SeekableInMemoryByteChannel();
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(channel)) {
            out.setMethod(ZipEntry.STORED);
            options.accept(out);
            write(out, entries);
            return Arrays.copyOf(channel.array(), (int) channel.size());
        }
    }

    /** A tool that writes to a pipe puts each file's sizes after it. */
    private byte[] streamed(Zip64Mode mode) throws IOException {
        if (mode == Zip64Mode.Never) {
            return TestModules.zip(Map.of("empty", new byte[0], mainName, main, NAME, bytes(content)));
        }
        ByteArrayOutputStream pipe = new ByteArrayOutputStream();
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(pipe)) {
            out.setUseZip64(mode);
            write(out, entries("empty/", NAME));
        }
        return pipe.toByteArray();
    }

    /** Python and Go write this form to a pipe. */
    private byte[] storedWithDescriptor() throws IOException {
        CRC32 crc = new CRC32();
        crc.update(bytes(content));
        ByteBuffer descriptor = ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN);
        descriptor.put(bytes("PK\7\b")).putInt((int) crc.getValue());
        descriptor.putInt(content.length()).putInt(content.length());
        byte[] zip = bytes(text(stored(NAME)).replace(content, content + text(descriptor.array())));
        return add(add(add(zip, LOCAL, 6, HAS_DESCRIPTOR), CENTRAL, 8, HAS_DESCRIPTOR), END, 16, descriptor.capacity());
    }

    private void write(ZipArchiveOutputStream out, List<ZipArchiveEntry> entries) throws IOException {
        for (ZipArchiveEntry entry : entries) {
            byte[] file = entry.isDirectory() ? new byte[0] : contentOf(entry.getName());
            entry.setSize(file.length);
            out.putArchiveEntry(entry);
            out.write(file);
            out.closeArchiveEntry();
        }
        out.finish();
    }

    private byte[] contentOf(String name) {
        return name.endsWith(mainName) ? main : bytes(name.contains("found") ? content : "x".repeat(content.length()));
    }

    /** Removes the directory's record of the other file, and leaves the file itself. */
    private static byte[] withoutOther(String zip) {
        int nameAt = zip.lastIndexOf(OTHER_NAME);
        String less = zip.substring(0, zip.lastIndexOf(CENTRAL, nameAt)) + zip.substring(nameAt + OTHER_NAME.length());
        return add(countOneLess(bytes(less)), END, 12, less.length() - zip.length());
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
