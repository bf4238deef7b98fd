package org.nonos.mesh.apps.releases.follow;

import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;

/** Gives follows the node's storage, runtime and log. Calls block, and fail with a {@link RolloutFailure}. */
public interface CapsuleHost {
    /**
     * Replaces all copies that one owner has in the state layer.
     *
     * @param spare copies that may be deleted if their room is needed
     * @param listed whether the copies may be offered to other nodes
     */
    void claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare, boolean listed);

    /** Ends an owner. A copy that has no other owner is deleted. */
    default void release(String owner) {
        claim(owner, Set.of(), Set.of(), false);
    }

    /** Returns the names of all owners that have claimed copies. */
    Set<String> owners();

    /** Fails unless the capsule has a proof under one of the names that the follow requires. It fetches no content. */
    void requireProof(FollowSpec spec, Bytes32 capsule);

    /** Returns the name and version of a capsule whose bytes the node can read, or nothing if the node does not hold it. */
    Optional<Release.Details> describeCopy(Bytes32 capsule);

    /** Checks a held capsule's permissions, and returns how it is served. It runs none of the capsule's code. */
    String kindOf(FollowSpec spec, Bytes32 capsule);

    long publishedCycle(FollowSpec spec, Bytes32 capsule);

    /** Finds a capsule's manifest, over the same kind of circuits as the follow's fetches. */
    ReleaseContent describe(FollowSpec spec, Bytes32 capsule);

    /** Returns the beginning of a held capsule. */
    byte[] read(Bytes32 capsule, int maxBytes);

    /**
     * Fetches a capsule that has been judged.
     *
     * @param running the follow's own version, on which patches may build
     * @param wanted turns false when the fetch is to be given up
     */
    void fetch(FollowSpec spec, Bytes32 capsule, Optional<Bytes32> running, BooleanSupplier wanted);

    /** Returns the encoded digests of the files in a held archive, or no bytes if they are unknown. */
    default byte[] digestsOf(Bytes32 capsule) {
        return new byte[0];
    }

    /** Says which key opens a private candidate, and which node has it. */
    void hint(AccessKey key, Bytes32 capsule, NodeId source);

    /** Offers a held capsule to other nodes, if it was fetched unlisted. */
    void offer(Bytes32 capsule);

    /** Requests the probe's path from a capsule that has been judged, where no visitor sees it. */
    void probe(FollowSpec spec, Bytes32 capsule);

    /** Writes a judged capsule into a follow's folder, where no reader sees it yet. It does nothing if the files are there and unedited. */
    void stage(String folder, Bytes32 capsule, boolean outsideLinks);

    /** Switches the folder to a staged capsule. */
    void show(String folder, Bytes32 capsule, boolean outsideLinks);

    /** Has the release answer all further requests. If it fails, nothing has changed. */
    void serve(FollowSpec spec, Release release, long sinceMillis);

    /** Stops whatever is served for this follow. */
    void withdraw(LabelName name);

    void log(String line);
}
