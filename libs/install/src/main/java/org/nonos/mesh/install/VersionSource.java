package org.nonos.mesh.install;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.admin.zone.EntryJson;

/** The files of one version, for a {@link FollowedFolder}. */
public interface VersionSource {

    /** Returns the entries in path order, or nothing for a capsule, which is downloaded whole. */
    Optional<List<EntryJson>> entries() throws IOException, InterruptedException;

    /** Returns the result of {@link FileDigests#encode} for an archive that {@link #download} has fetched, or no bytes if that is unknown. */
    default byte[] digests() {
        return new byte[0];
    }

    /** Returns this source with other {@link #digests}. */
    default VersionSource withDigests(Supplier<byte[]> digests) {
        VersionSource files = this;
        return new VersionSource() {
            @Override
            public Optional<List<EntryJson>> entries() throws IOException, InterruptedException {
                return files.entries();
            }

            @Override
            public void download(Part part, Staging staging) throws IOException, InterruptedException {
                files.download(part, staging);
            }

            @Override
            public byte[] digests() {
                return digests.get();
            }
        };
    }

    /** Completes the part below {@link Staging#content}, which may hold its beginning. */
    void download(Part part, Staging staging) throws IOException, InterruptedException;
}
