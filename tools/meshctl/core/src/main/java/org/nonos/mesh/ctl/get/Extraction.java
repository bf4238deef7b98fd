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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Download;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.install.BadArchive;
import org.nonos.mesh.install.FileModes;
import org.nonos.mesh.install.Part;
import org.nonos.mesh.install.StagedNames;
import org.nonos.mesh.install.Staging;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.platform.name.Substitute;
import org.nonos.mesh.zone.ZoneEntry;

/**
 * Unpacks a read's archive into a folder that nobody else writes. Entries come in a fixed order, so the files that are there tell
 * where to resume, and no progress record can disagree with them.
 */
public final class Extraction {

    private static final int BUFFER_BYTES = 256 * 1024;
    private static final Set<OpenOption> NEW_FILE = Set.of(CREATE_NEW, WRITE);
    private static final Set<OpenOption> RESUMED_FILE = Set.of(WRITE, NOFOLLOW_LINKS);
    private static final byte[] ZEROS = new byte[BUFFER_BYTES];

    private final StagedNames names;
    private final ReadJson read;
    private final Part part;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private int entries;
    private long bytes;
    private String last = "";
    private long lastBytes;
    private boolean misplaced;

    public Extraction(Staging staging, ReadJson read, Part part) throws IOException {
        this.names = new StagedNames(staging, part);
        this.read = read;
        this.part = part;
        for (Map.Entry<String, String> each : names.found().entrySet()) {
            Path path = staging.content().resolve(each.getValue());
            last = each.getKey();
            lastBytes = Files.isDirectory(path) ? 0 : Files.size(path);
            entries++;
            bytes += lastBytes;
            misplaced |= !names.localPath(last).equals(Optional.of(each.getValue()));
        }
    }

    List<Substitute> substitutes() {
        return names.substitutes();
    }

    int entries() {
        return entries;
    }

    long bytes() {
        return bytes;
    }

    /** Fetches the rest, beginning within the last entry on disk. */
    void run(NodeClient client, LongConsumer progress) throws IOException {
        try (Download download = client.download(part.archive(read.readId(), Math.max(0, entries - 1), lastBytes))) {
            unpack(download.stream(), progress);
        }
    }

    public void unpack(InputStream rest, LongConsumer progress) throws IOException {
        if (misplaced) {
            throw new BadArchive("they do not continue the earlier download");
        }
        try {
            TarArchiveInputStream tar = new TarArchiveInputStream(new BufferedInputStream(rest), UTF_8.name());
            boolean resumed = entries > 0;
            for (TarArchiveEntry header = tar.getNextEntry(); header != null; header = tar.getNextEntry()) {
                write(check(header, resumed), header, resumed, tar, progress);
                resumed = false;
            }
        } catch (FileAlreadyExistsException e) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    "this disk does not tell " + PeerText.plain(last)
                            + " from another name; choose another disk with -o");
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
            default -> throw new BadArchive("one of them is a symbolic link or a device");
        };
        // On Windows the library drops what looks like a drive, so the node repeats such a name.
        String name = Objects.requireNonNullElse(header.getExtraPaxHeader("comment"), header.getName());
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
        Path path = names.claim(entry.path());
        FileAttribute<?>[] mode =
                UnixModes.initial(path, FileModes.widest(header.getMode(), entry.kind() != ZoneEntry.Kind.FILE));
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
