package org.nonos.mesh.apps.releases.follow;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;

/**
 * A node's storage and runtime in memory. Its copies and claims outlast a kill, and what it serves does not. It has no sizes, so the
 * model of rollouts in the module {@code tests} checks the use of the disk with the real state layer.
 */
final class FakeHost implements CapsuleHost {
    final Set<Bytes32> copies = new HashSet<>();
    final Set<Bytes32> offered = new HashSet<>();
    final Set<Bytes32> pinned = new HashSet<>();
    /** The names under which each capsule has a proof that the node accepts today. */
    final Map<Bytes32, String> proofs = new HashMap<>();

    final Map<Bytes32, Long> cycles = new HashMap<>();

    final Map<LabelName, Bytes32> served = new HashMap<>();
    final List<Bytes32> fetched = new ArrayList<>();
    final List<String> log = new ArrayList<>();
    /** Is told each step before it happens, so that a test can fail it, kill the node, or publish meanwhile. */
    Consumer<String> beforeStep = _ -> {};

    private final Map<String, Set<Bytes32>> claims = new HashMap<>();

    @Override
    public void claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare, boolean listed) {
        beforeStep.accept("claim");
        claims.put(owner, Stream.concat(needed.stream(), spare.stream()).collect(Collectors.toSet()));
        claims.values().removeIf(Set::isEmpty);
        copies.removeIf(it -> !pinned.contains(it) && claims.values().stream().noneMatch(kept -> kept.contains(it)));
        offered.removeIf(it -> !listed || !copies.contains(it));
    }

    @Override
    public Set<String> owners() {
        return Set.copyOf(claims.keySet());
    }

    @Override
    public Optional<Release.Details> describeCopy(Bytes32 capsule) {
        if (!copies.contains(capsule)) {
            return Optional.empty();
        }
        beforeStep.accept("check " + capsule.hex());
        return Optional.of(new Release.Details("publisher/site", "1", "site"));
    }

    @Override
    public String kindOf(FollowSpec spec, Bytes32 capsule) {
        return "site";
    }

    @Override
    public void requireProof(FollowSpec spec, Bytes32 capsule) {
        List<String> required = spec.terms().required();
        if (!required.isEmpty() && !required.contains(proofs.getOrDefault(capsule, ""))) {
            throw new RolloutFailure(RolloutFailure.Kind.REFUSED, ErrorCodes.PROOF_REQUIRED, "The proof is missing.");
        }
    }

    @Override
    public long publishedCycle(FollowSpec spec, Bytes32 capsule) {
        return cycles.getOrDefault(capsule, 0L);
    }

    @Override
    public void fetch(FollowSpec spec, Bytes32 capsule, Optional<Bytes32> running, BooleanSupplier wanted) {
        if (!copies.contains(capsule)) {
            beforeStep.accept("fetch " + capsule.hex());
            fetched.add(capsule);
            copies.add(capsule);
        }
        if (spec.terms().listed()) {
            offer(capsule);
        }
    }

    @Override
    public ReleaseContent describe(FollowSpec spec, Bytes32 capsule) {
        return new ReleaseContent(1, 4, capsule, "site", "1");
    }

    @Override
    public byte[] read(Bytes32 capsule, int maxBytes) {
        throw new AssertionError("these tests have no approvals");
    }

    @Override
    public void offer(Bytes32 capsule) {
        offered.add(capsule);
    }

    @Override
    public void probe(FollowSpec spec, Bytes32 capsule) {
        beforeStep.accept("probe " + capsule.hex());
    }

    @Override
    public void stage(String folder, Bytes32 capsule, boolean outsideLinks) {
        beforeStep.accept("stage " + capsule.hex());
    }

    @Override
    public void show(String folder, Bytes32 capsule, boolean outsideLinks) {
        beforeStep.accept("show " + capsule.hex());
    }

    @Override
    public void serve(FollowSpec spec, Release release, long sinceMillis) {
        if (!release.capsule().equals(served.get(spec.name()))) {
            beforeStep.accept("serve " + release.capsule().hex());
        }
        served.put(spec.name(), release.capsule());
    }

    @Override
    public void withdraw(LabelName name) {
        served.remove(name);
    }

    @Override
    public void log(String line) {
        log.add(line);
    }

    void failAt(String step, Bytes32 capsule, RolloutFailure.Kind kind) {
        beforeStep = it -> {
            if (it.equals(step + " " + capsule.hex())) {
                throw new RolloutFailure(kind, "planted", step + " failed");
            }
        };
    }

    @Override
    public void hint(AccessKey key, Bytes32 capsule, NodeId source) {
        throw new AssertionError("these tests have no private candidates");
    }
}
