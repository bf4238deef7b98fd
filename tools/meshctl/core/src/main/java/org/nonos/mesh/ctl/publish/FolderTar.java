package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.attribute.FileTime;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.ZoneEntry;

/** Files and folders as the tar archive that a node shares: the ranges to keep, then the rest in a zone's order. It is packed as it is read. */
final class FolderTar extends BlockInputStream {

    private static final int RECORD_BYTES = TarConstants.DEFAULT_RCDSIZE;

    private final ScannedFolder folder;
    private final SharePlan plan;
    private final boolean times;
    private final Iterator<SharePlan.KeptRange> kept;
    private final Iterator<String> names;
    private final LongConsumer progress;
    private InputStream header = InputStream.nullInputStream();
    private InputStream content = InputStream.nullInputStream();
    private int paddingBytes;
    private long contentBytes;
    private boolean finished;

    /** @param progress is told how many bytes of the files have been read */
    FolderTar(ScannedFolder folder, SharePlan plan, boolean times, LongConsumer progress) {
        this.folder = folder;
        this.plan = plan;
        this.times = times;
        this.kept = plan.kept.iterator();
        this.progress = progress;
        this.names = Stream.concat(plan.sentFolders.keySet().stream(), folder.files().keySet().stream())
                .sorted(ZoneEntry.PATH_ORDER)
                .iterator();
    }

    @Override
    int readBlock(byte[] bytes, int offset, int length) throws IOException {
        int done = 0;
        do {
            done += header.readNBytes(bytes, offset + done, length - done);
            int got = content.readNBytes(bytes, offset + done, length - done);
            contentBytes += got;
            done += got;
        } while (done < length && advance());
        progress.accept(contentBytes);
        return done == 0 ? -1 : done;
    }

    private boolean advance() throws IOException {
        if (finished) {
            return false;
        }
        content.close();
        content = InputStream.nullInputStream();
        ByteArrayOutputStream next = new ByteArrayOutputStream();
        next.writeBytes(new byte[paddingBytes]);
        // The library writes headers only: it would copy content in pieces of 512 bytes.
        TarArchiveOutputStream tar = writer(next);
        finished = !kept.hasNext() && !names.hasNext();
        if (finished) {
            tar.close();
        } else {
            tar.putArchiveEntry(kept.hasNext() ? keep(kept.next()) : begin(names.next()));
        }
        header = new ByteArrayInputStream(next.toByteArray());
        return true;
    }

    static TarArchiveOutputStream writer(OutputStream out) {
        TarArchiveOutputStream tar = new TarArchiveOutputStream(out, RECORD_BYTES, UTF_8.name());
        tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        tar.setAddPaxHeadersForNonAsciiNames(true);
        return tar;
    }

    private static TarArchiveEntry keep(SharePlan.KeptRange range) {
        TarArchiveEntry entry = new TarArchiveEntry(range.first(), ZoneApi.KEEP_ENTRY);
        entry.setLinkName(range.last());
        entry.setModTime(FileTime.fromMillis(0));
        return entry;
    }

    private TarArchiveEntry begin(String name) throws IOException {
        ScannedFile file = folder.files().get(name);
        TarArchiveEntry entry = new TarArchiveEntry(file == null ? name + "/" : name);
        long seconds =
                file != null && times ? Math.max(0, file.version().modified().getEpochSecond()) : 0;
        entry.setModTime(FileTime.from(seconds, TimeUnit.SECONDS));
        int mode = file == null
                ? Objects.requireNonNull(plan.sentFolders.get(name))
                : file.version().mode();
        entry.setMode(
                FileAttributes.of(mode, 0).mode((mode & 0100) == 0 ? ZoneEntry.Kind.FILE : ZoneEntry.Kind.EXECUTABLE));
        if (file != null) {
            entry.setSize(file.version().bytes());

            content = file.open();
        }
        paddingBytes = Math.floorMod(-entry.getSize(), RECORD_BYTES);
        return entry;
    }

    @Override
    public void close() throws IOException {
        content.close();
    }
}
