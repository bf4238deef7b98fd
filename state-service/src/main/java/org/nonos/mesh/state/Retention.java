package org.nonos.mesh.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.StateEffect.Answer;
import org.nonos.mesh.state.StateEffect.Persist;
import org.nonos.mesh.state.Tables.StoredManifest;

/**
 * What leaves this node's disk. When room is short, unfinished fetches go first, then copies that were fetched only to be viewed or
 * run, then other fetched copies; within each, the oldest. What the node has published, what is pinned and what is being fetched
 * stays, and nothing goes unless that makes room enough.
 */
final class Retention {
    private final NodeId self;
    private final Catalogue catalogue;
    private final CapsuleMarks marks;

    Retention(NodeId self, Catalogue catalogue) {
        this.self = self;
        this.catalogue = catalogue;
        this.marks = catalogue.marks();
    }

    void take(StateInput.OfRetention input, Effects<StateEffect> out) {
        switch (input) {
            case StateInput.Pin(Bytes32 id, boolean pinned, var ask) ->
                out.add(new Answer<>(ask, pin(id, pinned, out)));
            case StateInput.Remove(Bytes32 id, var ask) -> out.add(new Answer<>(ask, remove(id, out)));
            case StateInput.MakeRoom wanted -> out.add(new Answer<>(wanted.ask(), makeRoom(wanted, out)));
            case StateInput.Seeding(boolean seeds) ->
                out.add(new Persist(marks.unlist(CapsuleMarks.OF_OTHERS, !seeds)));
        }
    }

    /** Before the fetch begins. Whatever the operator has asked for in the ordinary way is offered. */
    void fetching(StateInput.Fetch fetch, Effects<StateEffect> out) {
        Bytes32 id = fetch.capsuleId();
        if (catalogue.manifest(id) != null && !(fetch.unlisted() && (catalogue.holds(id) || catalogue.isInUse(id)))) {
            out.add(new Persist(marks.unlist(id, fetch.unlisted())));
        }
    }

    private Reply<Bytes32> pin(Bytes32 id, boolean pinned, Effects<StateEffect> out) {
        if (catalogue.manifest(id) == null) {
            return unknown();
        }
        if (pinned && !catalogue.holds(id)) {
            return Reply.refused(Reply.Why.BAD_REQUEST, "This node does not hold the capsule; fetch it first.");
        }
        out.add(new Persist(marks.pin(id, pinned)));
        return Reply.given(id);
    }

    private Reply<Bytes32> remove(Bytes32 id, Effects<StateEffect> out) {
        if (catalogue.manifest(id) == null) {
            return unknown();
        }
        if (marks.isPinned(id)) {
            return Reply.refused(Reply.Why.BAD_REQUEST, "The capsule is pinned; unpin it first.");
        }
        if (catalogue.isInUse(id)) {
            return Reply.refused(
                    Reply.Why.BAD_REQUEST, "The capsule is being fetched or checked; cancel that, or wait.");
        }
        delete(id, "capsule-removed", out);
        return Reply.given(id);
    }

    private static Reply<Bytes32> unknown() {
        return Reply.refused(Reply.Why.NOT_FOUND, "No manifest of this capsule is known here.");
    }

    private boolean makeRoom(StateInput.MakeRoom wanted, Effects<StateEffect> out) {
        List<StoredContent> order = wanted.files().stream()
                .filter(file -> mayGo(file.capsuleId(), wanted.anyCopy()))
                .sorted(Comparator.comparing((StoredContent file) -> catalogue.holds(file.capsuleId()))
                        .thenComparing(file -> !marks.isUnlisted(file.capsuleId()))
                        .thenComparingLong(StoredContent::writtenAtMillis))
                .toList();
        long missing = wanted.bytes();
        for (int count = 1; count <= order.size(); count++) {
            missing -= order.get(count - 1).bytes();
            if (missing <= 0) {
                order.subList(0, count).forEach(file -> delete(file.capsuleId(), "capsule-evicted", out));
                return true;
            }
        }
        return false;
    }

    /** Content without a manifest may be this node's own, whose records were lost. */
    private boolean mayGo(Bytes32 id, boolean anyCopy) {
        StoredManifest known = catalogue.manifest(id);
        return known != null
                && !known.manifest().description().publisher().equals(self)
                && !marks.isPinned(id)
                && !catalogue.isInUse(id)
                && (anyCopy || marks.isUnlisted(id));
    }

    private void delete(Bytes32 id, String event, Effects<StateEffect> out) {
        Manifest manifest = Objects.requireNonNull(catalogue.manifest(id)).manifest();
        List<Write> writes = new ArrayList<>(marks.clear(id));
        catalogue.loseHold(id, writes);
        writes.addAll(catalogue.noGenerations(manifest));
        out.add(new Persist(writes));
        out.add(new StateEffect.DeleteContent(id));
        out.add(new StateEffect.Notify(event, RecordIntake.about(manifest)));
    }
}
