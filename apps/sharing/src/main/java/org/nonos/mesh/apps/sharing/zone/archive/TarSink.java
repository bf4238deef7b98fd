package org.nonos.mesh.apps.sharing.zone.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.ZoneEntry;

/** Writes a POSIX archive. Entries without a time get the given one. */
public final class TarSink implements EntrySink {

    private static final int RECORD_BYTES = TarConstants.DEFAULT_RCDSIZE;

    private final OutputStream out;
    private final FileTime time;
    private final byte[] buffer = new byte[ShardLayout.CHUNK_BYTES];

    public TarSink(OutputStream out, long timeMillis) {
        this.out = out;
        this.time = FileTime.from(timeMillis / Intervals.SECOND, TimeUnit.SECONDS);
    }

    /** The library writes headers only: it would copy content in pieces of 512 bytes. */
    private TarArchiveOutputStream headerWriter() {
        TarArchiveOutputStream tar = new TarArchiveOutputStream(out, RECORD_BYTES, UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.setAddPaxHeadersForNonAsciiNames(true);
        return tar;
    }

    @Override
    public void add(ZoneEntry entry, FileAttributes attributes, InputStream content) throws IOException {
        TarArchiveEntry header =
                new TarArchiveEntry(entry.path() + (entry.kind() == ZoneEntry.Kind.FOLDER ? "/" : ""), true);
        if (entry.path().startsWith(":", 1)) {
            // On Windows this library takes that for a drive, and drops it when it reads. Other programs ignore a
            // comment.
            header.addPaxHeader("comment", entry.path());
        }
        header.setSize(entry.bytes());
        header.setMode(attributes.mode(entry.kind()));
        header.setModTime(
                attributes.modifiedSeconds() == 0
                        ? time
                        : FileTime.from(attributes.modifiedSeconds(), TimeUnit.SECONDS));
        headerWriter().putArchiveEntry(header);
        for (long left = entry.bytes(); left > 0; left -= buffer.length) {
            int length = (int) Math.min(left, buffer.length);
            if (content.readNBytes(buffer, 0, length) < length) {
                throw new EOFException();
            }
            out.write(buffer, 0, length);
        }
        out.write(new byte[Math.floorMod(-entry.bytes(), RECORD_BYTES)]);
    }

    /** Only after the last entry: the closing records say that the archive is complete. */
    public void finish() throws IOException {
        out.write(new byte[2 * RECORD_BYTES]);
        out.flush();
    }
}
