package org.nonos.mesh.state.fetch;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.Tables;
import org.nonos.mesh.state.fetch.GenerationWindow.Place;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.remote.Inquiry;

/** Asks single nodes on the gateway's behalf: to take a holder record into gossip, or to show that they serve a capsule. */
public final class HolderInquiries {

    static final int MAX_INQUIRIES = 32;
    private static final int AUDITED_CHUNKS = 4;
    private static final long OFFER_MILLIS = 10_000;
    private static final long AUDIT_MILLIS = 30_000;

    private final Transfer.Parts parts;
    private int running;

    public HolderInquiries(Transfer.Parts parts) {
        this.parts = parts;
    }

    /** The record enters none of this node's tables, so nothing that the node does under its own name shows it first. */
    public void offer(StateInput.OfferHolder input, long nowMillis, Effects<StateEffect> out) {
        StreamMessage offer = new StreamMessage.OfferRecords(
                1, List.of(new StreamMessage.Offered(StreamMessage.Records.HOLDERS, input.encoded())));
        inquiry(List.of(offer), nowMillis + OFFER_MILLIS, HolderInquiries::isTaken, input.ask(), out)
                .ifPresent(it -> it.startOnLeg(input.node(), Secrecy.ANONYMOUS, out));
    }

    private static boolean isTaken(List<StreamMessage> replies) {
        return replies.getFirst() instanceof StreamMessage.OfferReply reply
                && !reply.outcomes().contains(StreamMessage.Taken.LEFT);
    }

    /** The holder can guess that the publisher is asking, so an audit uses the circuits of public fetches. */
    public void audit(StateInput.AuditHolder input, long nowMillis, Effects<StateEffect> out) {
        Tables.StoredManifest stored = parts.catalogue().manifest(input.capsuleId());
        if (stored == null) {
            out.add(new StateEffect.Answer<>(
                    input.ask(), Reply.refused(Reply.Why.NOT_FOUND, "No manifest of this capsule is known here.")));
            return;
        }
        CapsuleDescription capsule = stored.manifest().description();
        List<Place> places = sample(capsule.layout());
        List<StreamMessage> requests = IntStream.range(0, places.size())
                .<StreamMessage>mapToObj(i -> new StreamMessage.GetShard(
                        i + 1,
                        parts.catalogue().requestName(input.capsuleId(), input.node()),
                        places.get(i).generation(),
                        places.get(i).shard()))
                .toList();
        inquiry(requests, nowMillis + AUDIT_MILLIS, replies -> areCorrect(capsule, places, replies), input.ask(), out)
                .ifPresent(it -> it.startOnLeg(input.node(), Secrecy.ANNOUNCED, out));
    }

    /** The last chunk is always among them, because an unfinished copy most likely lacks it. */
    private List<Place> sample(ShardLayout layout) {
        int width = layout.coding().dataShards();
        return IntStream.concat(
                        IntStream.of(layout.chunks() - 1), parts.random().ints(AUDITED_CHUNKS - 1, 0, layout.chunks()))
                .distinct()
                .mapToObj(chunk -> new Place(chunk / width, chunk % width))
                .toList();
    }

    private static boolean areCorrect(CapsuleDescription capsule, List<Place> places, List<StreamMessage> replies) {
        return IntStream.range(0, places.size())
                .allMatch(i -> replies.stream()
                        .anyMatch(reply -> reply.request() == i + 1
                                && reply instanceof StreamMessage.Shard shard
                                && ShardProof.check(capsule, places.get(i), shard)
                                        .isPresent()));
    }

    private Optional<Inquiry> inquiry(
            List<StreamMessage> requests,
            long deadlineMillis,
            Predicate<List<StreamMessage>> confirms,
            Ask<Reply<Boolean>> ask,
            Effects<StateEffect> out) {
        if (running >= MAX_INQUIRIES) {
            out.add(new StateEffect.Answer<>(
                    ask, Reply.refused(Reply.Why.BUSY, "Too many other nodes are being asked; try again.")));
            return Optional.empty();
        }
        running++;
        return Optional.of(new Inquiry(parts.sessions(), requests, deadlineMillis, (replies, effects) -> {
            running--;
            effects.add(new StateEffect.Answer<>(ask, Reply.given(!replies.isEmpty() && confirms.test(replies))));
        }));
    }
}
