package org.nonos.mesh.apps.releases.file;

import java.io.InputStream;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.file.FileRecords;

/** Gives release files the node's capsule store. Calls block, and throw if the store refuses. */
public interface FileCapsules {

    /**
     * Says how a capsule from a file is kept.
     *
     * @param claimed whether only claims keep the copy; otherwise the operator becomes its owner
     * @param key is the key under which a private capsule is served
     */
    record Terms(boolean claimed, boolean listed, Optional<AccessKey> key) {}

    /** Takes a capsule's content. If it is closed without a commit, the store is left as it was. */
    interface Upload extends AutoCloseable {

        void write(byte[] content);

        /** Compares the content with the manifest, and stores the capsule. */
        void commit();

        @Override
        void close();
    }

    /** Returns the manifest and the proofs of a capsule whose whole content is here. */
    Optional<FileRecords.Capsule> held(Bytes32 id);

    /** Returns whether this node uploads the capsule to others now. */
    boolean isOffered(Bytes32 id);

    /** Returns the content of a held capsule, which is read as it is needed. */
    InputStream content(FileRecords.Capsule capsule);

    Upload begin(FileRecords.Capsule capsule, Terms terms);

    /** Replaces the copies that this owner keeps. */
    void claim(String owner, Set<Bytes32> capsules, boolean listed);

    Set<String> owners();
}
