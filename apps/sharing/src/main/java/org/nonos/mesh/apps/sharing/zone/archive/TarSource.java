package org.nonos.mesh.apps.sharing.zone.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.owner.FileSource;
import org.nonos.mesh.protocol.secret.SecretScanner;
import org.nonos.mesh.zone.FileAttributes;
import org.nonos.mesh.zone.ZoneEntry;

/**
 * Reads an archive in the order of {@code tar --sort=name}, and searches every name and file for a node's secrets.
 *
 * @param scanners makes one for a file of that name
 */
public record TarSource(InputStream archive, Function<String, SecretScanner> scanners) implements FileSource {

    private static final int OWNER_EXECUTE = 0100;

    /** A vendor's type: keeps the previous version's entries from its name to its link name. */
    static final byte KEEP = 'R';

    @Override
    public void writeTo(EntrySink sink) throws IOException {
        StrictTarReader tar = new StrictTarReader(archive);
        SecretScanner names = scanners.apply("");
        for (TarArchiveEntry entry = tar.nextMember(); entry != null; entry = tar.nextMember()) {
            String path = entry.getName().replaceAll("^\\./|/\\z", "");
            if (!path.isEmpty() || !entry.isDirectory()) {
                byte[] line = (path + "\n").getBytes(UTF_8);
                names.update(line, 0, line.length);
                add(path, entry, tar, sink);
            }
        }
        refuseSecret(names);
    }

    private void add(String path, TarArchiveEntry entry, InputStream tar, EntrySink sink) throws IOException {
        ZoneEntry.Kind file = (entry.getMode() & OWNER_EXECUTE) == 0 ? ZoneEntry.Kind.FILE : ZoneEntry.Kind.EXECUTABLE;
        SecretScanner scanner = scanners.apply(path);
        try {
            if (entry.getLinkFlag() == KEEP) {
                sink.keep(path, entry.getLinkName());
                return;
            }
            // A folder's time would tell when an excluded or temporary file in it has changed.
            long seconds = entry.isDirectory() ? 0 : entry.getLastModifiedTime().to(TimeUnit.SECONDS);
            sink.add(
                    new ZoneEntry(path, entry.isDirectory() ? ZoneEntry.Kind.FOLDER : file, entry.getRealSize()),
                    FileAttributes.of(entry.getMode(), seconds),
                    scanned(tar, scanner));
        } catch (IllegalArgumentException e) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "A path in the archive is not relative, has a backslash, is out of order or lacks its folder; make it with GNU tar (gtar on macOS): tar --sort=name -C FOLDER -c .");
        }
        refuseSecret(scanner);
    }

    /** The writer takes content in blocks only. */
    private static InputStream scanned(InputStream content, SecretScanner scanner) {
        return new FilterInputStream(content) {
            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = super.read(bytes, offset, length);
                scanner.update(bytes, offset, Math.max(0, count));
                return count;
            }
        };
    }

    private static void refuseSecret(SecretScanner scanner) {
        scanner.finish().ifPresent(found -> {
            throw new ZoneFailure(
                    ZoneFailure.Reason.CONTAINS_SECRET,
                    "The files contain " + found.describe()
                            + ", so nothing was shared. Remove the secret and try again.");
        });
    }
}
