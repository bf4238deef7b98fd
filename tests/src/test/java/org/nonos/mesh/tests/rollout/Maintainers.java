package org.nonos.mesh.tests.rollout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.ApproverKey;
import org.nonos.mesh.approval.Companion;
import org.nonos.mesh.approval.PolicyChain;
import org.nonos.mesh.approval.PolicyProposal;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.approval.ReleaseStatement;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneAddress;

/** Makes real approvals in which two of three members agree, and the forgeries that a thief can make. It records which are which. */
final class Maintainers {

    static final Label LABEL = Companion.labelOf(Publisher.NAME.label()).orElseThrow();

    /**
     * @param number counts the maintainers' decisions
     * @param policy counts the changes of members before this decision
     */
    record Decision(int number, int policy, Published release, Bytes32 companion) {}

    private final Machine machine;
    private final RandomGenerator random;
    private final List<Decision> decisions = new ArrayList<>();
    private final List<ApproverKey> founders;
    private List<ApproverKey> members;
    private PolicyChain chain;
    private int longestBytes;

    Maintainers(Machine machine, RandomGenerator random) {
        this.machine = machine;
        this.random = random;
        this.founders = newKeys();
        this.members = founders;
        this.chain = PolicyChain.create(2, publicKeys(members));
    }

    private List<ApproverKey> newKeys() {
        return Stream.generate(() -> ApproverKey.generate(random)).limit(3).toList();
    }

    private static List<PublicBytes> publicKeys(List<ApproverKey> keys) {
        return keys.stream().map(ApproverKey::publicKey).toList();
    }

    String policyName() {
        return chain.first().name();
    }

    void replaceMembers() {
        List<ApproverKey> next = newKeys();
        PolicyProposal proposal = PolicyProposal.of(chain, 2, publicKeys(next));
        chain = proposal.complete(Stream.concat(members.stream(), next.stream())
                .flatMap(it -> proposal.sign(it, random).stream())
                .toList());
        members = next;
    }

    Bytes32 approve(Published release) {
        decisions.add(new Decision(
                decisions.size(),
                chain.changes().size(),
                release,
                publish(release, chain, Publisher.NAME.label(), members.subList(0, 2))));
        return decisions.getLast().companion();
    }

    Bytes32 approveForCanary(Published release) {
        return publish(release, chain, new Label("canary"), members.subList(0, 2));
    }

    Bytes32 signTwiceWithOneKey(Published release) {
        return publish(release, chain, Publisher.NAME.label(), Collections.nCopies(2, members.getLast()));
    }

    Bytes32 signAsFounders(Published release) {
        return publish(release, new PolicyChain(chain.first(), List.of()), Publisher.NAME.label(), founders);
    }

    private Bytes32 publish(Published release, PolicyChain under, Label label, List<ApproverKey> signers) {
        ZoneAddress zone = machine.zone.owned(Publisher.NAME.zone().text()).address();
        ReleaseStatement statement = new ReleaseStatement(
                zone.id().hash(),
                label,
                machine.network.nowMillis(),
                Long.MAX_VALUE,
                contentOf(machine.state.known(release.id()).manifest().description()));
        Approvals unsigned = new Approvals(under, statement, List.of());
        byte[] sealed = Companion.seal(
                new Approvals(
                        under,
                        statement,
                        signers.stream()
                                .flatMap(it -> unsigned.signedBy(it, random).signatures().stream())
                                .toList()),
                zone);
        longestBytes = Math.max(longestBytes, sealed.length);
        return machine.state.publish(Companion.NAME, sealed);
    }

    static ReleaseContent contentOf(CapsuleDescription capsule) {
        return new ReleaseContent(
                capsule.length(),
                capsule.coding().dataShards(),
                capsule.shardRoot(),
                capsule.name(),
                capsule.version());
    }

    /** Returns one of the two decisions before the latest. */
    Decision earlierDecision() {
        return decisions.get(Math.max(0, decisions.size() - 2 - random.nextInt(2)));
    }

    Optional<Decision> decisionIn(Bytes32 companion) {
        return decisions.stream().filter(it -> it.companion().equals(companion)).findFirst();
    }

    int longestBytes() {
        return longestBytes;
    }
}
