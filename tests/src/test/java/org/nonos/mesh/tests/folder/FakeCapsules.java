package org.nonos.mesh.tests.folder;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.apps.releases.follow.CapsuleHost;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;

/** Stands in for the state layer of a node that follows labels only for folders. */
final class FakeCapsules implements CapsuleHost {
    /** The capsules are in the order of their publication. */
    final List<String> published = new ArrayList<>();

    final Set<String> proved = new HashSet<>();
    final List<String> fetched = new ArrayList<>();
    final Map<String, Set<Bytes32>> spare = new HashMap<>();

    @Override
    public void claim(String owner, Set<Bytes32> needed, Set<Bytes32> kept, boolean listed) {
        assertThat(listed).as("a folder offers its copies").isFalse();
        spare.put(owner, kept);
    }

    @Override
    public Set<String> owners() {
        return spare.keySet();
    }

    @Override
    public void requireProof(FollowSpec spec, Bytes32 capsule) {
        if (!proved.contains(capsule.hex())) {
            throw new RolloutFailure(RolloutFailure.Kind.REFUSED, ErrorCodes.PROOF_REQUIRED, "no proof");
        }
    }

    @Override
    public long publishedCycle(FollowSpec spec, Bytes32 capsule) {
        return published.indexOf(capsule.hex());
    }

    @Override
    public void fetch(FollowSpec spec, Bytes32 capsule, Optional<Bytes32> running, BooleanSupplier wanted) {
        assertThat(wanted.getAsBoolean()).as("the node waits for this fetch").isTrue();
        fetched.add(capsule.hex());
    }

    @Override
    public Optional<Release.Details> describeCopy(Bytes32 capsule) {
        throw unexpected();
    }

    @Override
    public String kindOf(FollowSpec spec, Bytes32 capsule) {
        throw unexpected();
    }

    @Override
    public ReleaseContent describe(FollowSpec spec, Bytes32 capsule) {
        throw unexpected();
    }

    @Override
    public byte[] read(Bytes32 capsule, int maxBytes) {
        throw unexpected();
    }

    @Override
    public void offer(Bytes32 capsule) {
        throw unexpected();
    }

    @Override
    public void probe(FollowSpec spec, Bytes32 capsule) {
        throw unexpected();
    }

    @Override
    public void stage(String folder, Bytes32 capsule, boolean outsideLinks) {
        throw unexpected();
    }

    @Override
    public void show(String folder, Bytes32 capsule, boolean outsideLinks) {
        throw unexpected();
    }

    @Override
    public void serve(FollowSpec spec, Release release, long sinceMillis) {
        throw unexpected();
    }

    @Override
    public void withdraw(LabelName name) {
        throw unexpected();
    }

    @Override
    public void log(String line) {
        throw unexpected();
    }

    private static AssertionError unexpected() {
        return new AssertionError("a folder without approvals does not need this call");
    }

    @Override
    public void hint(AccessKey key, Bytes32 capsule, NodeId source) {
        throw new AssertionError("these tests have no private candidates");
    }
}
