package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.file.Archive;
import org.nonos.mesh.platform.file.UnixModes;

/** A folder as one capsule: an {@link Archive}, known by the ending of the capsule's name. It is packed as it is read. */
public final class FolderCapsule extends BlockInputStream {

    public static final String ENDING = ".folder.zip";

    /** From this length on, entries get ZIP64 fields that {@link #length} does not count. */
    static final long ZIP64_BYTES = 0xffff_ffffL;

    private static final int ZIP64_ENTRIES = 0xffff;
    private static final int ENTRY_HEADERS_BYTES = 30 + 46;
    private static final int END_BYTES = 22;
    private static final int ZIP64_END_BYTES = 56 + 20;

    private final ScannedFolder folder;
    private final Iterator<String> names;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final ZipArchiveOutputStream zip = new ZipArchiveOutputStream(written);
    private final byte[] block = new byte[BLOCK_BYTES];
    private InputStream packed = InputStream.nullInputStream();
    private @Nullable InputStream entry;
    private boolean finished;

    public FolderCapsule(ScannedFolder folder) {
        this.folder = folder;
        this.names = Stream.concat(folder.folders().stream(), folder.files().keySet().stream())
                .sorted()
                .iterator();
    }

    /** Of the capsule with these folders and files; exact below {@link #ZIP64_BYTES}. */
    static <F> long length(Set<String> folders, Map<String, F> files, ToLongFunction<F> bytes) {
        long headers = Stream.concat(folders.stream().map(name -> name + "/"), files.keySet().stream())
                .mapToLong(name -> ENTRY_HEADERS_BYTES + 2L * name.getBytes(UTF_8).length)
                .sum();
        return headers
                + files.values().stream().mapToLong(bytes).sum()
                + END_BYTES
                + (folders.size() + files.size() >= ZIP64_ENTRIES ? ZIP64_END_BYTES : 0);
    }

    @Override
    int readBlock(byte[] bytes, int offset, int length) throws IOException {
        if (packed.available() == 0) {
            while (!finished && written.size() < BLOCK_BYTES) {
                packNext();
            }
            packed = new ByteArrayInputStream(written.toByteArray());
            written.reset();
        }
        return packed.read(bytes, offset, length);
    }

    private void packNext() throws IOException {
        if (entry != null) {
            int got = entry.read(block);
            if (got < 0) {
                entry.close();
                entry = null;
                zip.closeArchiveEntry();
            } else {
                zip.write(block, 0, got);
            }
        } else if (names.hasNext()) {
            begin(names.next());
        } else {
            zip.close();
            finished = true;
        }
    }

    private void begin(String name) throws IOException {
        ScannedFile file = folder.files().get(name);
        ZipArchiveEntry header = file == null
                ? Archive.entry(name + "/", 0, true)
                : Archive.entry(
                        name,
                        file.version().bytes(),
                        UnixModes.isExecutable(file.version().path()));
        header.setCrc(file == null ? 0 : file.crc());
        zip.putArchiveEntry(header);
        entry = file == null ? InputStream.nullInputStream() : file.open();
    }

    @Override
    public void close() throws IOException {
        if (entry != null) {
            entry.close();
        }
    }
}
