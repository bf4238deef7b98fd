package org.nonos.mesh.install;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.platform.file.SystemPaths;
import org.nonos.mesh.platform.file.UnixInode;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Remembers the SHA-256 of each file of a release, together with its inode's change time. A file with that time has not been written since. */
final class KnownFiles {

    private record Known(Instant changed, Bytes32 digest, String fingerprint) {}

    private final Map<Long, Known> byInode = new HashMap<>();

    /** A file that is missing or cut short only costs time, because the unknown files are then read. */
    static KnownFiles read(Path file) {
        KnownFiles known = new KnownFiles();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (int left = in.readInt(); left > 0; left--) {
                long inode = in.readLong();
                Instant changed = Instant.EPOCH.plusNanos(in.readLong());
                byte[] digest = new byte[Bytes32.LENGTH];
                in.readFully(digest);
                known.byInode.put(inode, new Known(changed, Bytes32.of(digest), in.readUTF()));
            }
        } catch (IOException _) {
            // The files that were read so far are known.
        }
        return known;
    }

    /** A file system that counts whole seconds could hide a write, so its files are not remembered. */
    void add(UnixInode inode, Bytes32 digest, String fingerprint) {
        if (inode.changed().get(ChronoField.NANO_OF_SECOND) != 0) {
            byInode.put(inode.number(), new Known(inode.changed(), digest, fingerprint));
        }
    }

    /** Returns the file's fingerprint if the file is known to have this digest. */
    Optional<String> fingerprintOf(UnixInode inode, Bytes32 digest) {
        return Optional.ofNullable(byInode.get(inode.number()))
                .filter(it ->
                        it.changed().equals(inode.changed()) && it.digest().equals(digest))
                .map(Known::fingerprint);
    }

    /** Deletes other names of a release's files. */
    @FunctionalInterface
    interface Unlinking {
        void run() throws IOException;
    }

    /** Keeps the files of a tree known, although the loss of a hard link gives each of them a new change time. */
    void outlast(LocalTree tree, Unlinking unlinking) throws IOException {
        Map<Path, Known> intact = new HashMap<>();
        for (String name : tree.listing().stamps().keySet()) {
            Path path = tree.root().resolve(name);
            UnixInode.of(path)
                    .flatMap(inode -> Optional.ofNullable(byInode.get(inode.number()))
                            .filter(it -> it.changed().equals(inode.changed())))
                    .ifPresent(it -> intact.put(path, it));
        }
        unlinking.run();
        byInode.clear();
        for (Map.Entry<Path, Known> each : intact.entrySet()) {
            Optional<UnixInode> inode = UnixInode.of(each.getKey());
            // A write before this reading of the inode has changed the file's stamp, and a later one changes the inode
            // again.
            if (inode.isPresent()
                    && tree.stateOf(SystemPaths.relative(tree.root(), each.getKey())) == LocalTree.State.INTACT) {
                add(inode.get(), each.getValue().digest(), each.getValue().fingerprint());
            }
        }
    }

    void write(Path file) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(byInode.size());
        for (Map.Entry<Long, Known> each : byInode.entrySet()) {
            out.writeLong(each.getKey());
            out.writeLong(Instant.EPOCH.until(each.getValue().changed(), ChronoUnit.NANOS));
            out.write(each.getValue().digest().toArray());
            out.writeUTF(each.getValue().fingerprint());
        }
        DurableFiles.replace(file, bytes.toByteArray());
    }
}
