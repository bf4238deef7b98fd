package org.nonos.mesh.ctl.get;

import java.io.IOException;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.zip.ZipException;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.ctl.file.UnpackNotes;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.install.Staging;
import org.nonos.mesh.install.unpack.Unpacking;

/**
 * Unpacks a capsule for {@code get} and {@code follow}. It reads ranges of the node's copy, so the disk needs no second copy of the archive.
 *
 * @param requested whether any ZIP archive is allowed, as for a follow or with {@code --unpack}, and not only a published folder
 * @param outsideLinks whether the user allows symbolic links that lead to nothing within the capsule
 * @param fetch brings the whole capsule to the node, and checks any requirement
 */
public record CapsuleTree(
        NodeClient client, CapsuleJson capsule, boolean requested, boolean outsideLinks, Runnable fetch) {

    /** Returns whether the capsule's name says that it is a published folder. */
    public static boolean isPublishedFolder(CapsuleJson capsule) {
        return capsule.name().endsWith(FolderCapsule.ENDING);
    }

    /**
     * Replaces {@link Staging#content} with the capsule's files.
     *
     * @param progress is given the expanded size, and returns what is then told how many bytes have been written
     * @throws CtlFailure if the archive is refused or does not fit; the staging folder then holds nothing of it
     */
    public void stage(Staging staging, LongFunction<LongConsumer> progress) throws IOException {
        staging.discard();
        // The files are hardly ever smaller than their archive, so this saves a fetch that would be in vain.
        staging.requireSpace(capsule.length());
        fetch.run();
        boolean whole = false;
        try {
            Unpacking unpacking =
                    Unpacking.plan(CapsuleArchives.held(client, capsule), requested, outsideLinks, staging::holdsLinks);
            staging.requireSpace(unpacking.diskBytes());
            UnpackNotes.print(staging.unpack(unpacking, progress.apply(unpacking.bytes())));
            whole = true;
        } catch (ZipException e) {
            throw UnpackNotes.failure(e);
        } catch (IOException e) {
            throw FileTrouble.writing(staging.content(), e);
        } finally {
            if (!whole) {
                staging.discard();
            }
        }
    }
}
