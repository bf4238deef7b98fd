package org.nonos.mesh.gateway.zone.release;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.zone.message.Fields;
import org.nonos.mesh.gateway.zone.store.RowFormat;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.follow.LabelName;

/**
 * Holds what one label has named. It belongs to the zone's name, so it can begin before the zone exists.
 *
 * @param ticket is the highest ticket among the label's changes
 * @param active is true if the label names the capsule of the last revision, and false if it names no capsule
 * @param revisions begins with the oldest
 */
public record LabelHistory(
        LabelName name, long ticket, boolean active, List<Revision> revisions, ReleaseCopies copies) {
    public static final int MAX_REVISIONS = 200;

    static final RowFormat<LabelHistory> FORMAT = new RowFormat<>(LabelHistory::write, LabelHistory::read);

    static LabelHistory empty(LabelName name) {
        return new LabelHistory(name, 0, false, List.of(), ReleaseCopies.NONE);
    }

    public Optional<Revision> latest() {
        return revisions.reversed().stream().findFirst();
    }

    public Optional<Revision> current() {
        return latest().filter(_ -> active);
    }

    public boolean names(Bytes32 capsule) {
        return current().filter(it -> it.capsule().equals(capsule)).isPresent();
    }

    /** Returns the newest revision that named this capsule. */
    public Optional<Revision> revisionOf(Bytes32 capsule) {
        return revisions.reversed().stream()
                .filter(it -> it.capsule().equals(capsule))
                .findFirst();
    }

    /** Returns the newest revision whose capsule the label does not name now. */
    public Optional<Revision> previous() {
        return revisions.reversed().stream().filter(it -> !names(it.capsule())).findFirst();
    }

    public List<Bytes32> matching(ShortId id) {
        return revisions.stream()
                .map(Revision::capsule)
                .filter(it -> id.matches(it.hex()))
                .distinct()
                .toList();
    }

    public long nextNumber() {
        return latest().map(Revision::number).orElse(0L) + 1;
    }

    /** A move to the current capsule adds no revision, but still supersedes the publishes that began before it. */
    public LabelHistory moved(Revision next, long moveTicket) {
        List<Revision> all = names(next.capsule())
                ? revisions
                : Stream.concat(revisions.stream(), Stream.of(next))
                        .skip(revisions.size() < MAX_REVISIONS ? 0 : 1)
                        .toList();
        return new LabelHistory(
                name, Math.max(ticket, moveTicket), true, all, copies.releasing(next.capsule(), moveTicket));
    }

    /** Returns the history after the label was removed, or pointed at something that is no capsule. */
    LabelHistory ended(long endTicket) {
        return new LabelHistory(name, Math.max(ticket, endTicket), false, revisions, copies);
    }

    public LabelHistory with(ReleaseCopies next) {
        return new LabelHistory(name, ticket, active, revisions, next);
    }

    /** Returns the copies that other labels must not prune. A label that has ended needs no releases. */
    Set<Bytes32> kept() {
        return Stream.concat(
                        copies.kept().stream().filter(_ -> active),
                        copies.uploads().stream().map(ReleaseCopies.Upload::capsule))
                .collect(Collectors.toSet());
    }

    private void write(ByteWriter out) {
        out.text(name.label().text()).text(name.zone().text()).i64(ticket).u8(active ? 1 : 0);
        Fields.writeList(out, revisions, it -> it.write(out));
        copies.write(out);
    }

    private static LabelHistory read(ByteReader in) {
        return new LabelHistory(
                new LabelName(new Label(in.text(RowFormat.MAX_LENGTH)), new Petname(in.text(RowFormat.MAX_LENGTH))),
                in.i64(),
                in.flag(),
                Fields.readList(in, MAX_REVISIONS, () -> Revision.read(in)),
                ReleaseCopies.read(in));
    }
}
