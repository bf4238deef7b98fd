package org.nonos.mesh.ctl.get;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.zone.ZoneEntry;

/**
 * Unpacks a read's archive into a folder that nobody else writes. Entries come in a fixed order, so the files that are there tell
 * where to resume, and no progress record can disagree with them.
 */
final class Extraction {

    private static final int BUFFER_BYTES = 256 * 1024;
    private static final Set<OpenOption> NEW_FILE = Set.of(CREATE_NEW, WRITE);
    private static final Set<OpenOption> RESUMED_FILE = Set.of(WRITE, NOFOLLOW_LINKS);
    private static final byte[] ZEROS = new byte[BUFFER_BYTES];

    private final Path root;
    private final ReadJson read;
    private final Part part;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int entries;
    private long bytes;
    private String last = "";

    /** The archive breaks a rule, or does not continue what is on disk. */
    static final class BadArchive extends CtlFailure {
        private static final long serialVersionUID = 1;

        BadArchive(String problem) {
            super(ExitCode.FAILED, "the files were refused: " + problem + "; ask their owner to share them again");
        }
    }

    Extraction(Path root, ReadJson read, Part part) throws IOException {
        this.root = root;
        this.read = read;
        this.part = part;
        try (Stream<Path> paths = Files.walk(root)) {
            paths.skip(1).forEach(path -> {
                entries++;
                bytes += size(path);
                last = Collections.max(List.of(last, root.relativize(path).toString()), ZoneEntry.PATH_ORDER);
            });
        }
    }

    private static long size(Path path) {
        return Files.isDirectory(path) ? 0 : path.toFile().length();
    }

    int entries() {
        return entries;
    }

    long bytes() {
        return bytes;
    }

    /** Fetches the rest, beginning within the last entry on disk. */
    void run(NodeClient client, LongConsumer progress) throws IOException {
        try (Download download =
                client.download(part.archive(read.readId(), Math.max(0, entries - 1), size(root.resolve(last))))) {
            TarArchiveInputStream tar =
                    new TarArchiveInputStream(new BufferedInputStream(download.stream()), UTF_8.name());
            boolean resumed = entries > 0;
            for (TarArchiveEntry header = tar.getNextEntry(); header != null; header = tar.getNextEntry()) {
                write(check(header, resumed), header, resumed, tar, progress);
                resumed = false;
            }
        } catch (FileAlreadyExistsException e) {
            throw new BadArchive(
                    "this file system does not tell " + PeerText.plain(last) + " from another of their names");
        } catch (InvalidPathException e) {
            throw new CtlFailure(ExitCode.FAILED, "a file's name cannot be written in this locale; set LC_ALL=C.UTF-8");
        }
        if (entries != part.entries() || bytes != part.bytes()) {
            throw new BadArchive("they are fewer or smaller than announced");
        }
    }

    private ZoneEntry check(TarArchiveEntry header, boolean resumed) {
        ZoneEntry entry = entry(header);
        int order = ZoneEntry.PATH_ORDER.compare(last, entry.path());
        if (resumed ? order != 0 : order >= 0) {
            throw new BadArchive("a name is repeated or out of order");
        }
        entries += resumed ? 0 : 1;
        if (entries > part.entries() || entry.bytes() > part.bytes() - bytes) {
            throw new BadArchive("they are more or larger than announced");
        }
        if (read.knownKind() == ReadJson.Kind.FILE && entry.kind() == ZoneEntry.Kind.FOLDER) {
            throw new BadArchive("a folder was announced as a file");
        }
        last = entry.path();
        return entry;
    }

    private static ZoneEntry entry(TarArchiveEntry header) {
        ZoneEntry.Kind kind = switch (header.getLinkFlag()) {
            case TarConstants.LF_DIR -> ZoneEntry.Kind.FOLDER;
            case TarConstants.LF_NORMAL ->
                (header.getMode() & 0100) == 0 ? ZoneEntry.Kind.FILE : ZoneEntry.Kind.EXECUTABLE;
            default -> throw new BadArchive("one is a link or a device");
        };
        String name = header.getName();
        try {
            return new ZoneEntry(
                    name.endsWith("/") ? name.substring(0, name.length() - 1) : name, kind, header.getRealSize());
        } catch (IllegalArgumentException e) {
            throw new BadArchive(String.valueOf(e.getMessage()));
        }
    }

    private void write(
            ZoneEntry entry, TarArchiveEntry header, boolean resumed, InputStream content, LongConsumer progress)
            throws IOException {
        Path path = root.resolve(entry.path());
        FileAttribute<?> mode = PosixFilePermissions.asFileAttribute(
                FileModes.widest(header.getMode(), entry.kind() != ZoneEntry.Kind.FILE));
        if (entry.kind() == ZoneEntry.Kind.FOLDER) {
            if (!resumed) {
                Files.createDirectory(path, mode);
            }
            return;
        }
        try (FileChannel file = FileChannel.open(path, resumed ? RESUMED_FILE : NEW_FILE, mode)) {
            append(content, file, progress);
        }
        FileModes.setTime(path, header.getLastModifiedTime());
    }

    /** A whole buffer of zeros becomes a hole. */
    private void append(InputStream content, FileChannel file, LongConsumer progress) throws IOException {
        long end = file.size();
        boolean hole = false;
        try {
            for (int got = content.readNBytes(buffer, 0, BUFFER_BYTES);
                    got > 0;
                    got = content.readNBytes(buffer, 0, BUFFER_BYTES)) {
                hole = got == BUFFER_BYTES && Arrays.equals(buffer, ZEROS);
                for (ByteBuffer block = ByteBuffer.wrap(buffer, 0, got); !hole && block.hasRemaining(); ) {
                    file.write(block, end + block.position());
                }
                end += got;
                bytes += got;
                progress.accept(bytes);
            }
        } finally {
            if (hole) {
                file.write(ByteBuffer.allocate(1), end - 1);
            }
        }
    }
}
