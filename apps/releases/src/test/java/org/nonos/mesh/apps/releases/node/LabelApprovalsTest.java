package org.nonos.mesh.apps.releases.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.ApproverKey;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.approval.PolicyChain;
import org.nonos.mesh.approval.ReleaseStatement;
import org.nonos.mesh.apps.releases.label.MoveOptions;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.node.OwnerService;
import org.nonos.mesh.apps.sharing.zone.node.WithMesh;
import org.nonos.mesh.apps.sharing.zone.owner.LabelledCapsules;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneContent;

/** The publisher's node refuses what her followers would refuse, and keeps few companions. */
@Tag("slow")
class LabelApprovalsTest extends WithMesh {

    private static final LabelName STABLE = new LabelName(new Label("stable"), new Petname("shop"));

    private final Random random = new Random(1);
    private final List<ApproverKey> keys =
            Stream.generate(() -> ApproverKey.generate(random)).limit(3).toList();
    private final MemoryCapsules store = new MemoryCapsules();
    private PolicyChain chain =
            PolicyChain.create(2, keys.stream().map(ApproverKey::publicKey).toList());
    private ReleaseService releases;

    @BeforeEach
    void open() {
        OwnerService zones = new OwnerService(
                owner.roles, new LabelledCapsules(owner.context, owner.network, owner.roles.owned(), store));
        releases = new ReleaseService(owner.context, owner.roles, zones, owner.storage.keys(), store);
    }

    private List<String> approve(Bytes32 capsule) {
        mesh.advance(Intervals.SECOND);
        LabelApprovals.Basis basis = releases.approvals().beginRequest(STABLE);
        long atMillis = basis.requestedAtMillis();
        Approvals unsigned = new Approvals(
                chain,
                new ReleaseStatement(
                        basis.zone(),
                        STABLE.label(),
                        atMillis,
                        atMillis + Intervals.HOUR,
                        store.describe(capsule).orElseThrow()),
                List.of());
        return keys.stream()
                .limit(2)
                .map(it -> unsigned.signedBy(it, random).text())
                .toList();
    }

    private void release(Bytes32 capsule, List<String> approvals) {
        releases.uploaded(STABLE, capsule, releases.begin(STABLE).ticket());
        releases.release(STABLE, capsule, MoveOptions.DEFAULT.withApprovals(approvals));
    }

    private void assertRefused(Bytes32 capsule, List<String> approvals, String cause) {
        ZoneContent before = owner.owned("shop").content();
        assertThatThrownBy(() -> release(capsule, approvals)).hasMessageContaining(cause);
        assertThat(owner.owned("shop").content()).isEqualTo(before);
    }

    @Test
    void theLabelMovesOnlyWithApprovalsThatFit() {
        Bytes32 first = store.add("1", 1);
        Bytes32 second = store.add("2", 1);
        List<String> early = approve(second);
        release(first, approve(first));
        List<String> good = approve(second);

        assertRefused(second, List.of(), "mesh approval request --capsule " + second.hex());
        assertRefused(second, good.subList(0, 1), "but 1 did");
        assertRefused(second, List.of("yes"), "is not an approval");
        assertRefused(second, early, "older");
        assertRefused(second, approve(first), "other content");
        mesh.advance(Intervals.HOUR);
        assertRefused(second, good, "expired");
        chain = PolicyChain.create(1, chain.newest().members());
        assertRefused(second, approve(second), "nor a successor");

        releases.removeLabel("shop", Companion.labelOf(STABLE.label()).orElseThrow());
        release(second, List.of());
    }

    @Test
    void eachReleaseTakesOneHeadAndOneCompanionAndOnlyFourStay() {
        for (int number = 1; number <= 7; number++) {
            Bytes32 capsule = store.add("v" + number, 1);
            List<String> approvals = approve(capsule);
            long revision = owner.owned("shop").head().version().revision();
            Bytes32 staged = releases.approvals()
                    .stage(STABLE, MoveOptions.DEFAULT.withApprovals(approvals), false)
                    .companion();
            release(capsule, approvals.reversed());
            releases.review();

            assertThat(owner.owned("shop").head().version().revision()).isEqualTo(revision + 1);
            assertThat(Companion.in(owner.owned("shop").content(), STABLE.label()))
                    .contains(staged);
            assertThat(store.held)
                    .filteredOn(store.companions::containsKey)
                    .hasSize(Math.min(number, 4))
                    .contains(staged);
        }
        assertThat(releases.names()).containsExactly(STABLE);
    }

    @Test
    void aTokenSetsNoFirstPolicyAndReplacesNoneAfterItsCapsuleIsLost() {
        Bytes32 capsule = store.add("1", 1);
        MoveOptions token = MoveOptions.DEFAULT.by(Optional.of("token"));
        PolicyChain real = chain;
        assertThatThrownBy(() -> releases.approvals().stage(STABLE, token.withApprovals(approve(capsule)), false))
                .hasMessageContaining("first policy");
        release(capsule, approve(capsule));
        store.held.removeIf(store.companions::containsKey);
        open();

        chain = PolicyChain.create(1, real.newest().members());
        assertThatThrownBy(() -> releases.release(STABLE, capsule, token.withApprovals(approve(capsule))))
                .hasMessageContaining("unrelated");

        chain = real;
        releases.release(STABLE, capsule, token.withApprovals(approve(capsule)));
        assertThat(releases.approvals().current(STABLE)).isPresent();
    }
}
