package org.nonos.mesh.apps.releases.service.follow;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.ZipException;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.hosting.service.runtime.CapsuleClient;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.install.CapsuleContent;
import org.nonos.mesh.install.DeclaredFolder;
import org.nonos.mesh.install.InstallFailure;
import org.nonos.mesh.install.unpack.BufferedArchive;
import org.nonos.mesh.install.unpack.Unpacking;
import org.nonos.mesh.local.state.CapsuleView;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fills the folders of declared follows from the node's storage. Calls block, and a failure of the disk is a {@link CallFailure}. */
final class VolumeFolders {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeFolders.class);
    private static final int WINDOW_BYTES = 1 << 20;

    @FunctionalInterface
    private interface Change {
        void make(DeclaredFolder folder) throws IOException, InterruptedException;
    }

    private final CapsuleClient capsules;

    /** The settings cannot change while the node runs, so no folder leaves this map, and each keeps its file lock until the process ends. */
    private final Map<String, DeclaredFolder> byPath = new ConcurrentHashMap<>();

    VolumeFolders(CapsuleClient capsules) {
        this.capsules = capsules;
    }

    /** Writes a held capsule beside the current version, unless its files are there already. */
    void stage(String path, Bytes32 capsule, boolean outsideLinks) {
        change(path, folder -> folder.stage(capsule, () -> contentOf(capsule, outsideLinks)));
    }

    /** Makes a staged capsule the current version. */
    void show(String path, Bytes32 capsule, boolean outsideLinks) {
        change(path, folder -> folder.show(capsule, () -> contentOf(capsule, outsideLinks)));
    }

    CapsuleContent contentOf(Bytes32 capsule, boolean outsideLinks) {
        CapsuleView view = capsules.state().capsule(CapsuleClient.about(capsule));
        return new CapsuleContent(
                view.getName(),
                new BufferedArchive(
                        (position, target, length) -> capsules.range(capsule, position, length)
                                .substring(0, length)
                                .copyTo(target, 0),
                        view.getLength(),
                        WINDOW_BYTES),
                outsideLinks);
    }

    private void change(String path, Change change) {
        try {
            change.make(byPath.computeIfAbsent(path, _ -> new DeclaredFolder(Path.of(path), it -> LOG.warn("{}", it))));
        } catch (InterruptedException _) {
            throw ZoneFailure.interrupted();
        } catch (InstallFailure e) {
            throw unwritable(path, String.valueOf(e.getMessage()));
        } catch (ZipException e) {
            throw unwritable(path, Unpacking.sentence(e));
        } catch (IOException e) {
            throw unwritable(path, why(e));
        } catch (UncheckedIOException e) {
            throw unwritable(path, why(Objects.requireNonNull(e.getCause())));
        }
    }

    private static String why(IOException failure) {
        return switch (failure) {
            case AccessDeniedException it ->
                "its user may not write " + it.getFile()
                        + "; give that user the folder or, in a container, use a volume at /releases";
            case FileSystemException it ->
                it.getFile() + ": "
                        + Objects.requireNonNullElse(it.getReason(), "another program has changed this path")
                        + "; check that a writable volume with free space is mounted there";
            default -> String.valueOf(failure.getMessage());
        };
    }

    private static CallFailure unwritable(String path, String why) {
        return CallFailure.conflict(
                ErrorCodes.FOLDER_UNWRITABLE, "The node cannot write the version to " + path + ": " + why + ".");
    }
}
