package org.nonos.mesh.gateway.follow;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.follow.LabelName;

/** A node's storage and runtime in memory. Its copies outlast a kill, and what it serves does not. */
final class FakeHost implements CapsuleHost {

    final Map<Bytes32, CapsuleHost.Copy> copies = new HashMap<>();
    final Map<LabelName, Bytes32> served = new HashMap<>();
    final List<Bytes32> fetched = new ArrayList<>();

    /** Is told each step before it happens, so that a test can fail it, kill the node, or publish meanwhile. */
    Consumer<String> beforeStep = _ -> {};

    @Override
    public CapsuleHost.Copy copyOf(Bytes32 capsule) {
        return copies.getOrDefault(capsule, CapsuleHost.Copy.MISSING);
    }

    @Override
    public void pin(Bytes32 capsule) {
        beforeStep.accept("pin");
        copies.put(capsule, CapsuleHost.Copy.PINNED);
    }

    @Override
    public boolean release(Bytes32 capsule, boolean delete) {
        beforeStep.accept("release");
        copies.replace(capsule, delete ? CapsuleHost.Copy.MISSING : CapsuleHost.Copy.HELD);
        return true;
    }

    @Override
    public Release.Details prepare(FollowSpec spec, Bytes32 capsule, BooleanSupplier wanted) {
        if (copyOf(capsule) == CapsuleHost.Copy.MISSING) {
            beforeStep.accept("fetch");
            fetched.add(capsule);
            copies.put(capsule, CapsuleHost.Copy.HELD);
        }
        pin(capsule);
        beforeStep.accept("check");
        return new Release.Details("publisher/site", "1", "site");
    }

    @Override
    public void probe(FollowSpec spec, Bytes32 capsule) {
        beforeStep.accept("probe");
    }

    @Override
    public void serve(FollowSpec spec, Release release, long sinceMillis) {
        if (!release.capsule().equals(served.get(spec.name()))) {
            beforeStep.accept("serve");
        }
        served.put(spec.name(), release.capsule());
    }

    @Override
    public void withdraw(LabelName name) {
        served.remove(name);
    }

    void failAt(String step, boolean refusal) {
        beforeStep = it -> {
            if (it.equals(step)) {
                throw new FollowFailure("planted", step + " failed", refusal);
            }
        };
    }

    List<Bytes32> pinned() {
        return copies.keySet().stream()
                .filter(it -> copyOf(it) == CapsuleHost.Copy.PINNED)
                .toList();
    }
}
