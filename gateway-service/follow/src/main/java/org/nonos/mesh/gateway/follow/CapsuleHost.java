package org.nonos.mesh.gateway.follow;

import java.util.function.BooleanSupplier;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.follow.LabelName;

/** Gives follows the node's storage and runtime. Calls block, and fail with a {@link FollowFailure}. */
public interface CapsuleHost {

    /** How this node holds a capsule. */
    enum Copy {
        MISSING,
        HELD,
        PINNED
    }

    Copy copyOf(Bytes32 capsule);

    void pin(Bytes32 capsule);

    /** Unpins a capsule, and deletes it if asked. Returns false and does nothing while the capsule runs for another reason. */
    boolean release(Bytes32 capsule, boolean delete);

    /**
     * Fetches and pins a capsule, and checks its proof and permissions. It runs none of the capsule's code.
     *
     * @param wanted turns false when the fetch is to be given up
     */
    Release.Details prepare(FollowSpec spec, Bytes32 capsule, BooleanSupplier wanted);

    /** Requests the probe's path from a prepared capsule, where no visitor sees it. */
    void probe(FollowSpec spec, Bytes32 capsule);

    /** Has the release answer all further requests. If it fails, nothing has changed. */
    void serve(FollowSpec spec, Release release, long sinceMillis);

    /** Stops whatever is served for this follow. */
    void withdraw(LabelName name);
}
