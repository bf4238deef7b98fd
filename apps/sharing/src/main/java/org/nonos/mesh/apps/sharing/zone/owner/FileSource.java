package org.nonos.mesh.apps.sharing.zone.owner;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.nonos.mesh.apps.sharing.zone.EntrySink;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneChanges;

/** The files of a version that is being shared. */
@FunctionalInterface
public interface FileSource {

    /** Adds the entries in path order. Nothing is shared if it throws. */
    void writeTo(EntrySink sink) throws IOException;

    /** The content id of the version that it was compared with; nothing is shared unless that is the previous one. */
    default Optional<Bytes32> base() {
        return Optional.empty();
    }

    /** Returns the folder's name for its readers. The empty text removes the name, and no value keeps the previous one. */
    default Optional<String> folderName() {
        return Optional.empty();
    }

    /** Returns about how many bytes the sent files have, if that is known. */
    default OptionalLong expectedBytes() {
        return OptionalLong.empty();
    }

    /** Is told what was written, which may still be refused. */
    default void written(Summary summary) {}

    /** @param identical nothing differs from the previous version, not even a folder */
    record Summary(ZoneChanges changes, boolean identical, Bytes32 contentId) {}
}
