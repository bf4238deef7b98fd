package org.nonos.mesh.apps.sharing.zone.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.platform.name.NameMapping;
import org.nonos.mesh.platform.name.NameRules;
import org.nonos.mesh.platform.name.Substitute;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.ZoneEntry;

/** Streams a ZIP archive of one folder, without compression. Entries without a time get the given one. Any disk holds its names. */
public final class ZipSink implements EntrySink {
    /** The central directory stays in memory until the end, and a peer chooses the paths. */
    private static final long MAX_DIRECTORY_BYTES = 48L << 20;

    private static final int ENTRY_OVERHEAD_BYTES = 256;
    private static final int BUFFER_BYTES = 64 * 1024;

    private final ZipModes modes;
    private final ZipOutputStream zip;
    private final String folder;
    private final FileTime time;
    private final LongConsumer progress;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final StringBuilder renamed = new StringBuilder();
    private final NameMapping names = new NameMapping(NameRules.PORTABLE, this::note);
    private long directoryBytes;

    /**
     * @param folder the name of the folder that holds all entries
     * @param progress is told the length of each block of content
     */
    public ZipSink(OutputStream out, String folder, long timeMillis, LongConsumer progress) throws IOException {
        this.modes = new ZipModes(out);
        this.zip = new ZipOutputStream(modes);
        this.folder = new NameMapping(NameRules.PORTABLE, _ -> {}).next(folder);
        this.time = FileTime.fromMillis(timeMillis);
        this.progress = progress;
        // The method STORED would need each checksum before the content.
        zip.setLevel(Deflater.NO_COMPRESSION);
        begin("", ZoneEntry.Kind.FOLDER, FileAttributes.NONE);
    }

    @Override
    public void add(ZoneEntry entry, FileAttributes attributes, InputStream content) throws IOException {
        begin(names.next(entry.path()) + (entry.kind() == ZoneEntry.Kind.FOLDER ? "/" : ""), entry.kind(), attributes);
        for (long left = entry.bytes(); left > 0; left -= buffer.length) {
            int length = (int) Math.min(left, buffer.length);
            if (content.readNBytes(buffer, 0, length) < length) {
                throw new EOFException();
            }
            zip.write(buffer, 0, length);
            progress.accept(length);
        }
    }

    private void note(Substitute it) {
        String line = (it.path() + " -> " + it.localPath()).replaceAll("\\p{Cc}", "?") + "\r\n";
        // A growing builder needs its text up to three times.
        directoryBytes += 3L * Character.BYTES * line.length();
        renamed.append(line);
    }

    private void begin(String path, ZoneEntry.Kind kind, FileAttributes attributes) throws IOException {
        String name = folder + "/" + path;
        directoryBytes += ENTRY_OVERHEAD_BYTES + (long) Character.BYTES * name.length();
        if (directoryBytes > MAX_DIRECTORY_BYTES) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.NO_ROOM,
                    "The folder has too many files for a ZIP archive; get one of its subfolders, or use mesh get.");
        }
        zip.putNextEntry(new ZipEntry(name)
                .setLastModifiedTime(
                        attributes.modifiedSeconds() == 0
                                ? time
                                : FileTime.from(attributes.modifiedSeconds(), TimeUnit.SECONDS)));
        modes.add((kind == ZoneEntry.Kind.FOLDER ? UnixStat.DIR_FLAG : UnixStat.FILE_FLAG) | attributes.mode(kind));
    }

    /** Only after the last entry: the central directory says that the archive is complete. Closes the stream. */
    public void finish() throws IOException {
        if (!renamed.isEmpty()) {
            begin(names.spare("RENAMED.txt"), ZoneEntry.Kind.FILE, FileAttributes.NONE);
            zip.write(("These names were changed, since not every disk can hold them:\r\n" + renamed).getBytes(UTF_8));
        }
        zip.closeEntry();
        modes.beginDirectory();
        zip.close();
    }
}
