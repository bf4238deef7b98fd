package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.Companions;
import org.nonos.mesh.state.message.StreamMessage.GetAbout;
import org.nonos.mesh.state.message.StreamMessage.GetCompanions;
import org.nonos.mesh.state.message.StreamMessage.GetRecords;
import org.nonos.mesh.state.message.StreamMessage.GetStarting;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.RecordsReply;
import org.nonos.mesh.state.receipt.ReceiptChecker.Checked;

/** Holds the encoded records with which a peer has answered one request. */
record UnverifiedReply(StreamMessage request, List<byte[]> manifests, List<byte[]> holders, List<byte[]> receipts) {

    /** Returns nothing if no honest peer gives this reply to the request. A refusal counts as a reply without records. */
    static Optional<UnverifiedReply> of(StreamMessage request, StreamMessage reply) {
        List<byte[]> none = List.of();
        return switch (reply) {
            case StreamMessage.Refused _ -> Optional.of(new UnverifiedReply(request, none, none, none));
            case Companions(int _, List<byte[]> holders, List<byte[]> receipts)
            when request instanceof GetCompanions asked
                    && holders.size() <= asked.capsuleIds().size() ->
                Optional.of(new UnverifiedReply(request, none, holders, receipts));
            case RecordsReply(int _, Records kind, List<byte[]> encoded)
            when fits(request, kind, encoded.size()) ->
                Optional.of(new UnverifiedReply(
                        request,
                        kind == Records.MANIFESTS ? encoded : none,
                        kind == Records.HOLDERS ? encoded : none,
                        kind == Records.RECEIPTS ? encoded : none));
            default -> Optional.empty();
        };
    }

    private static boolean fits(StreamMessage request, Records kind, int count) {
        return switch (request) {
            case GetRecords asked ->
                asked.records() == kind && count <= asked.ids().size();
            case GetStarting asked ->
                asked.records() == kind && count <= asked.starts().size();
            case GetAbout asked -> asked.records() == kind;
            default -> false;
        };
    }

    UnverifiedReply withoutReceipts() {
        return new UnverifiedReply(request, manifests, holders, List.of());
    }

    /** Runs beside the core's thread. */
    StateInput.Verified verify(long session, Function<List<byte[]>, List<Checked>> receiptCheck) {
        List<Checked> checked = new ArrayList<>();
        for (List<byte[]> batch : ProofAllowance.batches(receipts)) {
            checked.addAll(receiptCheck.apply(batch));
            if (checked.stream().anyMatch(it -> it instanceof Checked.Bad bad && bad.misbehaviour())) {
                break;
            }
        }
        return new StateInput.Verified(
                session,
                request.request(),
                manifests.stream().map(Manifest::decode).toList(),
                holders.stream().map(Holder::decode).toList(),
                checked);
    }
}
