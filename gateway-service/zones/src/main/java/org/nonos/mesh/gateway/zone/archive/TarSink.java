package org.nonos.mesh.gateway.zone.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.attribute.FileTime;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.nonos.mesh.gateway.zone.EntrySink;
import org.nonos.mesh.gateway.zone.Intervals;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.ZoneEntry;

/** Writes a POSIX archive. Entries without a time get the given one. */
public final class TarSink implements EntrySink {

    private final TarArchiveOutputStream tar;
    private final FileTime time;
    private final byte[] buffer = new byte[ShardLayout.CHUNK_BYTES];

    public TarSink(OutputStream out, long timeMillis) {
        this.tar = new TarArchiveOutputStream(out, UTF_8.name());
        this.time = FileTime.from(timeMillis / Intervals.SECOND, TimeUnit.SECONDS);
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.setAddPaxHeadersForNonAsciiNames(true);
    }

    @Override
    public void add(ZoneEntry entry, FileAttributes attributes, InputStream content) throws IOException {
        TarArchiveEntry header = new TarArchiveEntry(entry.path() + (entry.kind() == ZoneEntry.Kind.FOLDER ? "/" : ""));
        header.setSize(entry.bytes());
        header.setMode(attributes.mode(entry.kind()));
        header.setModTime(
                attributes.modifiedSeconds() == 0
                        ? time
                        : FileTime.from(attributes.modifiedSeconds(), TimeUnit.SECONDS));
        tar.putArchiveEntry(header);
        for (long left = entry.bytes(); left > 0; left -= buffer.length) {
            tar.write(buffer, 0, content.readNBytes(buffer, 0, (int) Math.min(left, buffer.length)));
        }
        tar.closeArchiveEntry();
    }

    /** Only after the last entry: the closing records say that the archive is complete. */
    public void finish() throws IOException {
        tar.finish();
    }
}
