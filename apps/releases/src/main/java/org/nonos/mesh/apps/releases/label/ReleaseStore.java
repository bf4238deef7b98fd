package org.nonos.mesh.apps.releases.label;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Gives access to this node's capsules. Calls block, contact no other node, and throw a {@link ZoneFailure} if the store fails. */
public interface ReleaseStore extends PatchStore, AccessStore {
    /** This count stands for a capsule whose files cannot be counted. */
    int UNCOUNTED = -1;

    /**
     * @param content is equal for capsules with the same bytes, coding and attached proof
     * @param lost is true if this node has published the capsule, and nobody is known to offer it any more
     * @param claimed is true if a pin, a follow or the current value of a label keeps the copy
     */
    record Capsule(
            Bytes32 id,
            String name,
            String version,
            long bytes,
            Bytes32 content,
            long storedAtMillis,
            boolean held,
            boolean lost,
            boolean claimed,
            boolean isPrivate,
            boolean withdrawn) {
        public boolean isSameRelease(Capsule other) {
            return content.equals(other.content)
                    && isPrivate == other.isPrivate
                    && !withdrawn
                    && bytes == other.bytes
                    && name.equals(other.name)
                    && version.equals(other.version);
        }
    }

    Optional<Capsule> find(Bytes32 id);

    /** Returns known capsules whose ids begin with these digits. It returns at least two if there are several. */
    List<Bytes32> matching(ShortId id);

    /** Counts the files and links in a held ZIP archive or folder. Any other held capsule is one file. */
    int countFiles(Capsule capsule);

    /** Deletes the copy, and returns false if the store still needs it. */
    boolean remove(Bytes32 id);

    /** Returns the fields of a known capsule's manifest that approvals bind. */
    Optional<ReleaseContent> describe(Bytes32 id);

    /** Returns all bytes of a small capsule that is held. */
    byte[] read(Capsule capsule);

    /** Publishes the capsule that carries a label's approvals. */
    Bytes32 publishCompanion(byte[] sealed, boolean isPrivate);
}
