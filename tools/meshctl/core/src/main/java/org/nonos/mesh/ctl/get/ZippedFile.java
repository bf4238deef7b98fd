package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.util.function.LongConsumer;
import java.util.stream.StreamSupport;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.io.input.BoundedInputStream;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.ctl.view.PeerText;

/** One file of a ZIP capsule, found through the directory at the capsule's end. */
public final class ZippedFile implements AutoCloseable {

    /** An estimate; a longer header costs another request. */
    private static final int LOCAL_HEADER_BYTES = 1_024;

    private final ZipFile zip;
    private final ZipArchiveEntry entry;

    public ZippedFile(NodeClient client, CapsuleJson capsule, String path) throws IOException {
        this(new CapsuleChannel(client, capsule.capsuleId(), capsule.length()), path);
    }

    private ZippedFile(CapsuleChannel channel, String path) throws IOException {
        this(channel, path, channel::readAheadTo);
    }

    /** @param readAheadTo is told the position at which the file's bytes will end, roughly */
    public ZippedFile(SeekableByteChannel channel, String path, LongConsumer readAheadTo) throws IOException {
        try {
            zip = ZipFile.builder()
                    .setSeekableByteChannel(channel)
                    .setIgnoreLocalFileHeader(true)
                    .get();
        } catch (IOException e) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "the capsule is not a ZIP archive, so it has no paths; leave the path out to get the whole capsule");
        }
        entry = zip.getEntry(path);
        if (entry == null || entry.isDirectory() || entry.isUnixSymlink()) {
            zip.close();
            throw new CtlFailure(
                    ExitCode.NOT_FOUND,
                    "the capsule has no file " + PeerText.plain(path)
                            + "; name one file in it, or get the whole capsule");
        }
        if (StreamSupport.stream(zip.getEntries(path).spliterator(), false).count() > 1) {
            zip.close();
            throw new CtlFailure(ExitCode.FAILED, "the capsule has several files of that name; tell its publisher");
        }
        if (!zip.canReadEntryData(entry)
                || (entry.getMethod() != ZipEntry.STORED && entry.getMethod() != ZipEntry.DEFLATED)) {
            zip.close();
            throw new CtlFailure(
                    ExitCode.FAILED, "that file is encrypted, or not compressed with DEFLATE; get the whole capsule");
        }
        readAheadTo.accept(entry.getLocalHeaderOffset() + LOCAL_HEADER_BYTES + entry.getCompressedSize());
    }

    public long bytes() {
        return entry.getSize();
    }

    public boolean isExecutable() {
        return (entry.getUnixMode() & 0100) != 0;
    }

    /** Writes no more than {@link #bytes}, whatever the entry inflates to. */
    public void save(Target target, LongConsumer progress) throws IOException {
        try (BoundedInputStream bounded = BoundedInputStream.builder()
                .setInputStream(zip.getInputStream(entry))
                .setMaxCount(Math.max(0, bytes()))
                .get()) {
            CheckedInputStream in = new CheckedInputStream(bounded, new CRC32());
            target.save(in, progress);
            if (bounded.getCount() != bytes() || in.getChecksum().getValue() != entry.getCrc()) {
                throw new CtlFailure(ExitCode.FAILED, "that file is damaged in the capsule; tell its publisher");
            }
        }
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
