package org.nonos.mesh.gateway.realm;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.realm.KeyReport;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.realm.RosterMessage;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Signs this node's key report, and passes all reports on. A new link costs one summary and the slices that differ. After that, each
 * new report crosses it once. One thread uses it at a time.
 */
public final class RosterExchange {

    /** Remembers how far a peer has been told. */
    private static final class Cursor {
        final long serialAtSummary;
        final BitSet differing = new BitSet();
        long sentSerial;

        Cursor(long serialAtSummary) {
            this.serialAtSummary = serialAtSummary;
        }

        boolean lacks(KeyRoster.Row row) {
            return row.serial() > serialAtSummary || differing.get(row.slice());
        }
    }

    private final KeyRoster roster;
    private final Signer signer;
    private final BiPredicate<NodeId, byte[]> send;
    private final Consumer<String> refusals;
    private final Map<NodeId, Cursor> cursors = new HashMap<>();

    /** @param send returns false if the link has no room for the message now */
    public RosterExchange(
            KeyRoster roster, Signer signer, BiPredicate<NodeId, byte[]> send, Consumer<String> refusals) {
        this.roster = roster;
        this.signer = signer;
        this.send = send;
        this.refusals = refusals;
    }

    public void linkUp(NodeId peer) {
        if (!send.test(peer, new RosterMessage.Summary(roster.digests()).encode())) {
            refusals.accept("roster-frame-dropped");
        }
    }

    public void linkDown(NodeId peer) {
        cursors.remove(peer);
    }

    public void received(NodeId peer, byte[] payload, long wallMillis) {
        switch (RosterMessage.decode(payload)) {
            case Decoded.Refused<RosterMessage> _ -> refusals.accept("bad-roster-message");
            case Decoded.Ok<RosterMessage>(RosterMessage.Summary(List<Long> digests)) ->
                cursors.computeIfAbsent(peer, _ -> compare(digests));
            case Decoded.Ok<RosterMessage>(RosterMessage.Reports(List<KeyReport> reports)) ->
                reports.forEach(it -> roster.accept(it, wallMillis).ifPresent(refusals));
        }
    }

    private Cursor compare(List<Long> theirs) {
        Cursor cursor = new Cursor(roster.serial());
        List<Long> own = roster.digests();
        for (int slice = 0; slice < own.size(); slice++) {
            cursor.differing.set(slice, !own.get(slice).equals(theirs.get(slice)));
        }
        return cursor;
    }

    /** Sends each peer at most one message. Reports expire only by a confirmed clock. */
    public void tick(RealmKeys keys, long wallMillis, boolean clockConfirmed) {
        roster.use(keys);
        if (clockConfirmed) {
            roster.expire(wallMillis);
        }
        renewOwnReport(keys, wallMillis);
        cursors.forEach(this::tell);
    }

    /** The last report may have come from a peer, if this node was restored from a backup or its clock was set back. */
    private void renewOwnReport(RealmKeys keys, long wallMillis) {
        Optional<KeyRoster.Row> last = roster.find(signer.nodeId());
        long lastMillis = last.map(it -> it.report().issuedAtMillis()).orElse(0L);
        if (last.filter(it -> it.keys().equals(keys.fingerprints())).isEmpty()
                || wallMillis - lastMillis >= KeyRoster.DAY_MILLIS) {
            roster.accept(KeyReport.sign(signer, Math.max(wallMillis, lastMillis + 1), keys), wallMillis)
                    .ifPresent(refusals);
        }
    }

    private void tell(NodeId peer, Cursor cursor) {
        List<KeyRoster.Row> due = roster.after(cursor.sentSerial).stream()
                .filter(cursor::lacks)
                .limit(RosterMessage.MAX_REPORTS)
                .toList();
        if (due.isEmpty()) {
            cursor.sentSerial = roster.serial();
        } else if (send.test(
                peer,
                new RosterMessage.Reports(
                                due.stream().map(KeyRoster.Row::report).toList())
                        .encode())) {
            cursor.sentSerial = due.getLast().serial();
        }
    }
}
