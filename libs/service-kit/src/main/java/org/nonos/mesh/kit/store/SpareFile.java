package org.nonos.mesh.kit.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.nonos.mesh.platform.file.DurableFiles;
import org.nonos.mesh.protocol.layer.Layer;

/** Holds room in a layer's folder that no other program can take. The layer gives that room up when it must commit or start on a full disk. */
public record SpareFile(Path folder) {

    private static final String NAME = "disk-spare";

    /** The files of all layers together take a quarter of the reserve. */
    private static final int RESERVE_SHARE = 20;

    /** Creates the file if the disk has room. */
    void keep() {
        Path file = folder.resolve(NAME);
        if (Files.notExists(file) && DiskBudget.of(folder) == DiskBudget.AMPLE) {
            byte[] filling =
                    new byte[(int) (DiskBudget.reserveBytes(folder.toFile().getTotalSpace()) / RESERVE_SHARE)];
            // A compressing file system would store zeros in no room.
            new SplittableRandom().nextBytes(filling);
            try {
                DurableFiles.create(file, filling);
            } catch (IOException _) {
                // The stores report a disk that fails.
            }
        }
    }

    /** Deletes the file, and returns whether that has made room. */
    boolean giveUpOwn() {
        return folder.resolve(NAME).toFile().delete();
    }

    /** Deletes the file, or that of another layer in the same data folder, and returns whether that has made room. */
    public boolean giveUp() {
        return giveUpOwn()
                || Stream.of(Layer.values())
                        .anyMatch(layer -> new SpareFile(folder.resolveSibling(layer.id())).giveUpOwn());
    }
}
