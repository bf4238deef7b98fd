package org.nonos.mesh.state.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;

class HolderInquiriesTest {

    private final SimulatedMesh mesh = new SimulatedMesh(5, 2);
    private final SimulatedMesh.Node publisher = mesh.nodes.get(0);
    private final SimulatedMesh.Node other = mesh.nodes.get(1);
    private final List<Reply<Boolean>> answers = new ArrayList<>();
    private final Bytes32 capsule;

    HolderInquiriesTest() {
        mesh.linkAll();
        capsule = publisher.publish("app", new byte[300_000]);
        mesh.run(2_000);
    }

    private Reply<Boolean> audit() {
        publisher.step(new StateInput.AuditHolder(other.id(), capsule, answers::add));
        mesh.run(31_000);
        return answers.removeLast();
    }

    @Test
    void onlyANodeThatServesCorrectChunksPasses() {
        assertThat(audit()).isEqualTo(Reply.given(false));
        assertThat(publisher.<Long>ask(ask -> new StateInput.AskUploaded(capsule, ask)))
                .isZero();

        other.step(SimulatedMesh.fetch(capsule));
        mesh.run(10_000);
        assertThat(audit()).isEqualTo(Reply.given(true));
        assertThat(publisher.<Long>ask(ask -> new StateInput.AskUploaded(capsule, ask)))
                .isEqualTo(300_000);

        other.liar = bytes -> {
            byte[] damaged = bytes.clone();
            damaged[Math.min(2_000, bytes.length - 1)] ^= 1;
            return damaged;
        };
        assertThat(audit()).isEqualTo(Reply.given(false));
    }

    @Test
    void silentNodesHoldALimitedNumberOfInquiriesForALimitedTime() {
        other.silent = true;
        for (int i = 0; i <= HolderInquiries.MAX_INQUIRIES; i++) {
            publisher.step(new StateInput.AuditHolder(other.id(), capsule, answers::add));
        }
        mesh.run(31_000);

        assertThat(answers.removeFirst()).isInstanceOf(Reply.Refused.class);
        assertThat(answers).hasSize(HolderInquiries.MAX_INQUIRIES).containsOnly(Reply.given(false));
        assertThat(audit()).isEqualTo(Reply.given(false));
    }

    @Test
    void anOfferedRecordEntersGossipAtTheOtherNodeAndChangesNoRoot() {
        long cycle = publisher.known(capsule).manifest().description().publishedCycle();
        byte[] record = Holder.sign(Hashes.sha256(), cycle, cycle + 15, new IdentityKey(new byte[32]))
                .encode();
        Predicate<StateEffect> gossips =
                it -> it instanceof StateEffect.Gossip(var _, byte[] payload) && Arrays.equals(payload, record);
        mesh.gossip = false;

        publisher.step(new StateInput.OfferHolder(other.id(), record, answers::add));
        mesh.run(1_000);

        assertThat(answers).containsExactly(Reply.given(true));
        assertThat(other.seen).anyMatch(gossips);
        assertThat(publisher.seen)
                .noneMatch(gossips)
                .anyMatch(it -> it instanceof StateEffect.OpenLegs legs && legs.secrecy() == Secrecy.ANONYMOUS);
        assertThat(mesh.agree()).isTrue();
    }
}
