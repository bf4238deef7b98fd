package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.random.RandomGenerator;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.HeadSettings;

/** The part of {@link OwnerCore} that decides which of the mirrors that claim a version must prove it. */
final class AuditRound {
    /** A known holder is audited in one of so many full visits. */
    private static final int VISITS_PER_AUDIT = 32;

    private final Queue<NodeId> untested = new ArrayDeque<>();
    private final List<NodeId> passed = new ArrayList<>();
    private final List<NodeId> failed = new ArrayList<>();

    void choose(OwnedZone zone, HeadAnswers answers, NodeId self, RandomGenerator random) {
        List<NodeId> claiming = answers.holding(zone.head());
        answers.holders(zone.head()).stream()
                .filter(it -> !it.equals(self))
                .filter(it -> claiming.contains(it) || !zone.mirrors().contains(it))
                .limit(HeadSettings.MAX_COPIES)
                .forEach(mirror -> {
                    boolean trusted = zone.holders().contains(mirror) && random.nextInt(VISITS_PER_AUDIT) > 0;
                    (trusted ? passed : untested).add(mirror);
                });
    }

    Optional<OwnerEffect> next() {
        return Optional.ofNullable(untested.poll()).map(OwnerEffect.Audit::new);
    }

    void audited(OwnerInput.Audited result) {
        (result.passed() ? passed : failed).add(result.mirror());
    }

    List<NodeId> passed() {
        return List.copyOf(passed);
    }

    List<NodeId> failed() {
        return List.copyOf(failed);
    }
}
