package org.nonos.mesh.ctl.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.nonos.mesh.ctl.view.NameNotes;
import org.nonos.mesh.platform.file.DiskProbe;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.PrivateFiles;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.platform.name.Substitute;
import org.nonos.mesh.zone.ZoneEntry;

/** A ZIP of files and folders. It has no times and no owners, so the same files give the same bytes. */
public final class Archive implements AutoCloseable {
    private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 12, 0);
    private static final int EXECUTABLE = 0100;
    private static final int MAX_PATH_CHARS = 4_095;

    private final ZipArchiveOutputStream out;
    private final LongConsumer progress;
    private long bytes;

    /** @param progress is told how many bytes are packed */
    public Archive(Path file, LongConsumer progress) throws IOException {
        this.out = new ZipArchiveOutputStream(file);
        this.progress = progress;
    }

    /** @param name of a folder: ends in a slash */
    public static ZipArchiveEntry entry(String name, long bytes, boolean executable) {
        ZipArchiveEntry entry = new ZipArchiveEntry(name);
        // What is deflated comes out differently from one zlib to the next.
        entry.setMethod(ZipEntry.STORED);
        entry.setTime(TIME.atZone(ZoneId.systemDefault()).toInstant().toEpochMilli());
        entry.setSize(bytes);
        entry.setUnixMode((entry.isDirectory() ? UnixStat.DIR_FLAG : UnixStat.FILE_FLAG) | (executable ? 0755 : 0644));
        return entry;
    }

    /** A folder without what is in it, or a file. */
    public void add(String name, Path path) throws IOException {
        boolean folder = Files.isDirectory(path);
        try (InputStream in = folder ? InputStream.nullInputStream() : Files.newInputStream(path)) {
            out.putArchiveEntry(entry(
                    folder ? name + "/" : name, folder ? 0 : Files.size(path), folder || UnixModes.isExecutable(path)));
            bytes += in.transferTo(out);
            out.closeArchiveEntry();
            progress.accept(bytes);
        }
    }

    @Override
    public void close() throws IOException {
        out.close();
    }

    /**
     * Makes a new folder, which has its name only when it is whole.
     *
     * @param file from anyone
     * @param secret whether only the owner may read what is in it
     */
    public static void unpack(Path file, Path folder, boolean secret, LongConsumer progress) throws IOException {
        try (ScratchFolder scratch = ScratchFolder.in(
                        folder.toAbsolutePath().normalize().resolveSibling(".").normalize());
                ZipFile zip = ZipFile.builder()
                        .setPath(file)
                        .setUseUnicodeExtraFields(false)
                        .get()) {
            Path part = Files.createDirectory(scratch.path().resolve("unpacked"));
            permit(part, true, secret);
            List<Substitute> substitutes = new ArrayList<>();
            NameMapping names = new NameMapping(DiskProbe.rules(scratch.path(), folder), substitutes::add);
            List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
            entries.sort(Comparator.comparing(Archive::pathOf, ZoneEntry.PATH_ORDER));
            long done = 0;
            for (ZipArchiveEntry entry : entries) {
                done += entry.getCompressedSize();
                String name = pathOf(entry);
                if (entry.getName().startsWith("/")
                        || ("/" + name + "/").contains("/../")
                        || name.length() > MAX_PATH_CHARS
                        || entry.isUnixSymlink()
                        || entry.getMethod() != ZipEntry.STORED
                        || done > Files.size(file)) {
                    throw new ZipException(
                            "it was not packed by mesh: one of its entries points outside the archive, is a symbolic"
                                    + " link or is compressed");
                }
                Path path = name.isEmpty() ? part : part.resolve(names.next(name));
                makeFolders(part, entry.isDirectory() ? path : Objects.requireNonNull(path.getParent()));
                extract(zip, entry, path);
                permit(path, entry.isDirectory() || (entry.getUnixMode() & EXECUTABLE) != 0, secret);
                progress.accept(done);
            }
            DurableFiles.move(part, folder);
            substitutes.forEach(NameNotes::saved);
        }
    }

    private static String pathOf(ZipArchiveEntry entry) {
        return Stream.of(entry.getName().split("/"))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .collect(Collectors.joining("/"));
    }

    /** Only below the root: made again after somebody deleted it, it would lack files and pass for whole. */
    private static void makeFolders(Path root, Path folder) throws IOException {
        Path made = root;
        for (int depth = root.getNameCount(); depth < folder.getNameCount(); depth++) {
            made = made.resolve(folder.getName(depth));
            if (!Files.isDirectory(made)) {
                Files.createDirectory(made);
            }
        }
    }

    private static void extract(ZipFile zip, ZipArchiveEntry entry, Path path) throws IOException {

        if (!entry.isDirectory()) {
            try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
                if (Files.copy(in, path) != entry.getSize() || in.getChecksum().getValue() != entry.getCrc()) {
                    throw new ZipException("a file in it is damaged");
                }
            }
        }
    }

    private static void permit(Path path, boolean executable, boolean secret) throws IOException {
        if (secret) {
            PrivateFiles.restrict(path, executable);
        } else if (executable) {
            UnixModes.makeExecutable(path);
        }
    }
}
