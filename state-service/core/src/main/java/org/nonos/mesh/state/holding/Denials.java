package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.TransferInfo;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.DenyList;
import org.nonos.mesh.state.fetch.RangeReads;
import org.nonos.mesh.state.fetch.Transfers;

/** Enforces the {@link DenyList}. Only content goes: records stay, so that roots agree with those of other nodes. */
public record Denials(Catalogue catalogue, Transfers transfers, RangeReads ranges, Retention retention) {
    public void change(StateInput.Deny change, long nowMillis, Effects<StateEffect> out) {
        List<Write> writes = new ArrayList<>();
        if (!change.denied()) {
            catalogue.denied().remove(change.hashes(), writes);
        } else if (catalogue.denied().add(change.hashes(), writes)) {
            Stream.concat(catalogue.heldOrInUse(), change.onDisk().stream())
                    .filter(catalogue::isDenied)
                    .distinct()
                    .toList()
                    .forEach(id -> purge(id, nowMillis, out));
        } else {
            out.add(new StateEffect.Answer<>(
                    change.ask(),
                    Reply.refused(
                            Reply.Why.TOO_MANY,
                            "The deny list holds at most " + DenyList.MAX_ENTRIES
                                    + " capsules; remove some with mesh deny --undo.")));
            return;
        }
        out.add(new StateEffect.Persist(writes));
        out.add(new StateEffect.Answer<>(change.ask(), Reply.given(writes.size())));
    }

    private void purge(Bytes32 id, long nowMillis, Effects<StateEffect> out) {
        transfers.abort(id, DenyList.SENTENCE, nowMillis, out);
        ranges.abort(id, DenyList.SENTENCE, nowMillis, out);
        out.add(new StateEffect.Persist(catalogue.unmark(id)));
        retention.delete(id, "capsule-removed", out);
    }

    /** Whether an input is about a denied capsule; then it has been dealt with. */
    public boolean intercepts(StateInput input, Effects<StateEffect> out) {
        return switch (input) {
            case StateInput.NeedsManifest<?> it -> refuses(it.capsuleId(), it.ask(), out);
            case StateInput.OpenRange it -> refuses(it.capsuleId(), it.ask(), out);
            case StateInput.OpenLease it -> refuses(it.capsuleId(), it.ask(), out);
            case StateInput.Pin it -> it.pinned() && refuses(it.capsuleId(), it.ask(), out);
            case StateInput.ReportRunning it -> refuses(it.capsule().capsuleId(), it.ask(), out);
            case StateInput.Import it -> refusesWritten(it.manifest().capsuleId(), it.ask(), out);
            case StateInput.Publish it -> refusesWritten(it.manifest().capsuleId(), it.ask(), out);
            case StateInput.GenerationsStored it -> deletesLateWrite(it.transferId(), out);
            case StateInput.StoringFailed it -> deletesLateWrite(it.transferId(), out);
            default -> false;
        };
    }

    private <A> boolean refuses(Bytes32 id, Ask<Reply<A>> ask, Effects<StateEffect> out) {
        boolean denied = catalogue.isDenied(id);
        if (denied) {
            out.add(new StateEffect.Answer<>(ask, DenyList.refusal()));
        }
        return denied;
    }

    private <A> boolean refusesWritten(Bytes32 id, Ask<Reply<A>> ask, Effects<StateEffect> out) {
        return deletes(id, out) && refuses(id, ask, out);
    }

    /** A write that was under way has made the file anew. */
    private boolean deletesLateWrite(String transferId, Effects<StateEffect> out) {
        Optional<TransferInfo> ended = transfers.ended(transferId);
        return ended.isPresent() && deletes(ended.get().capsuleId(), out);
    }

    private boolean deletes(Bytes32 id, Effects<StateEffect> out) {
        boolean denied = catalogue.isDenied(id);
        if (denied) {
            out.add(new StateEffect.DeleteContent(id));
        }
        return denied;
    }
}
