package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.Iterator;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.nonos.mesh.zone.ZoneEntry;

/** Files and folders as the tar archive that a node shares: no times, no owners, in a zone's order. It is packed as it is read. */
final class FolderTar extends BlockInputStream {

    private static final int RECORD_BYTES = TarConstants.DEFAULT_RCDSIZE;

    private final ScannedFolder folder;
    private final Iterator<String> names;
    private final LongConsumer progress;
    private InputStream header = InputStream.nullInputStream();
    private InputStream content = InputStream.nullInputStream();
    private int paddingBytes;
    private long contentBytes;
    private boolean finished;

    /** @param progress is told how many bytes of the files have been read */
    FolderTar(ScannedFolder folder, LongConsumer progress) {
        this.folder = folder;
        this.progress = progress;
        this.names = Stream.concat(folder.folders().stream(), folder.files().keySet().stream())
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
        finished = !names.hasNext();
        if (finished) {
            tar.close();
        } else {
            tar.putArchiveEntry(begin(names.next()));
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

    private TarArchiveEntry begin(String name) throws IOException {
        ScannedFile file = folder.files().get(name);
        TarArchiveEntry entry = new TarArchiveEntry(file == null ? name + "/" : name);
        entry.setModTime(0);
        if (file != null) {
            entry.setSize(file.version().bytes());
            entry.setMode(Files.isExecutable(file.version().path()) ? 0755 : 0644);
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
