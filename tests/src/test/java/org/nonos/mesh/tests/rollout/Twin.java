package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.SimulatedMesh;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;

/**
 * An idle node with the same links, outages, quota and public copy as the hidden site's node. The two have different keys, so this class
 * compares what they sign by its kind and its subject, and everything else byte for byte.
 */
final class Twin {
    final Machine idle;
    private final Machine hidden;
    private final Set<String> signedByIdle = new TreeSet<>();
    private final Set<String> signedByHidden = new TreeSet<>();

    Twin(Machine idle, Machine hidden) {
        this.idle = idle;
        this.hidden = hidden;
    }

    /** Has both nodes offer a copy that their quota allows them to evict. */
    void fetchPublicly(Published unrelated) {
        for (Machine machine : List.of(idle, hidden)) {
            machine.state.hasQuota = true;
            machine.state.step(SimulatedMesh.fetch(unrelated.id()));
            machine.kept.add(unrelated);
        }
        idle.network.settle();
    }

    /** @param releases peers ask both nodes about these */
    void compare(List<Published> releases) {
        assertThat(hidden.state.roots().roots())
                .as("the roots that the hidden follower announces")
                .isEqualTo(idle.state.roots().roots());
        assertThat(hidden.state.ask(StateInput.AskListed::new))
                .as("the copies that count for its announced room")
                .isEqualTo(idle.state.ask(StateInput.AskListed::new));
        idle.state.seen.forEach(it -> signed(it).ifPresent(signedByIdle::add));
        hidden.state.seen.forEach(it -> signed(it).ifPresent(signedByHidden::add));
        assertThat(signedByHidden).as("what the hidden follower has signed").isEqualTo(signedByIdle);
        releases.forEach(release -> questions(release.id())
                .forEach(question -> assertThat(answer(hidden, question))
                        .as("the hidden follower's answer about %s to %s", release, question)
                        .isEqualTo(answer(idle, question))));
    }

    private static Optional<String> signed(StateEffect effect) {
        return Optional.ofNullable(
                switch (effect) {
                    case StateEffect.Gossip item
                    when item.kind() == GossipKind.HOLDER ->
                        "an offer of "
                                + Holder.decode(item.payload())
                                        .asOptional()
                                        .orElseThrow()
                                        .capsuleId();
                    case StateEffect.Gossip item -> "an item of the kind " + item.kind();
                    case StateEffect.IssueSeeded receipt -> "a receipt for seeding " + receipt.capsuleId();
                    case StateEffect.IssuePublished receipt -> "a receipt for publishing " + receipt.capsuleId();
                    case StateEffect.Accuse _, StateEffect.Penalise _ -> effect.toString();
                    default -> null;
                });
    }

    private static List<StreamMessage> questions(Bytes32 capsule) {
        return List.of(
                new StreamMessage.GetRecords(1, StreamMessage.Records.MANIFESTS, List.of(capsule)),
                new StreamMessage.GetAbout(1, StreamMessage.Records.RECEIPTS, capsule),
                new StreamMessage.GetAbout(1, StreamMessage.Records.HOLDERS, capsule),
                new StreamMessage.GetShard(1, capsule, 0, 0),
                new StreamMessage.GetIndex(1, capsule, 0),
                new StreamMessage.GetPadding(1, capsule));
    }

    private static List<String> answer(Machine machine, StreamMessage question) {
        List<String> answer = new ArrayList<>();
        SimulatedMesh.Node node = machine.state;
        node.core.step(new StateInput.ServeRequest(-1, StreamCodec.encode(question)), node.host.clocks(), effect -> {
            switch (effect) {
                case StateEffect.ServeReply reply -> answer.add(HexFormat.of().formatHex(reply.message()));
                case StateEffect.ServeShard _, StateEffect.ServeIndex _ -> answer.add("content");
                default -> {}
            }
        });
        node.step(new StateInput.ServeEnded(-1));
        return answer;
    }
}
