package org.nonos.mesh.ctl.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.function.LongConsumer;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.UnrecognizedExtraField;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipShort;
import org.nonos.mesh.capsule.zip.ZipLinks;
import org.nonos.mesh.install.ScratchFolder;
import org.nonos.mesh.install.unpack.BufferedArchive;
import org.nonos.mesh.install.unpack.Unpacking;
import org.nonos.mesh.platform.file.DiskProbe;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.UnixModes;

/** A ZIP of files and folders. It has no times and no owners, so the same files give the same bytes. */
public final class Archive implements AutoCloseable {
    private static final LocalDateTime TIME = LocalDateTime.of(2000, 1, 1, 12, 0);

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

    /** Returns the entry of a stored link, whose content is this target. */
    public static ZipArchiveEntry link(String name, byte[] target) {
        ZipArchiveEntry entry = entry(name, target.length, false);
        entry.setUnixMode(UnixStat.LINK_FLAG | UnixStat.DEFAULT_LINK_PERM);
        CRC32 crc = new CRC32();
        crc.update(target);
        entry.setCrc(crc.getValue());
        return entry;
    }

    /** Marks a file or folder as the copy that stands for a link with this target. */
    public static void mark(ZipArchiveEntry copy, String target) {
        UnrecognizedExtraField marker = new UnrecognizedExtraField();
        marker.setHeaderId(new ZipShort(ZipLinks.MARKER_FIELD));
        marker.setLocalFileDataData(target.getBytes(UTF_8));
        copy.addExtraField(marker);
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
     * Unpacks an archive that mesh has packed into a new folder, which has its name only when it is whole.
     *
     * @param file from anyone
     * @param secret whether only the owner may read what is in it; such a folder gets no links
     * @param outsideLinks whether the user allows symbolic links that lead to nothing within the archive
     */
    public static void unpack(Path file, Path folder, boolean secret, boolean outsideLinks, LongConsumer progress)
            throws IOException {
        try (FileChannel channel = FileChannel.open(file);
                ScratchFolder scratch = ScratchFolder.in(
                        folder.toAbsolutePath().normalize().resolveSibling(".").normalize())) {
            Path part = scratch.path().resolve("unpacked");
            Unpacking.Written written = Unpacking.plan(
                            BufferedArchive.of(channel),
                            false,
                            outsideLinks,
                            () -> !secret && DiskProbe.holdsLinks(scratch.path()))
                    .writeInto(part, DiskProbe.rules(scratch.path(), folder), secret, progress);
            DurableFiles.move(part, folder);
            UnpackNotes.print(written);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
