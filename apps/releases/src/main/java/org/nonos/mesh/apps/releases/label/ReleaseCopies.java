package org.nonos.mesh.apps.releases.label;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Lists the copies for which one label is responsible.
 *
 * @param retain is how many releases the label keeps, or {@link #RETAIN_ALL}
 * @param lastComplete is the last release that all reporting servers were seen to run, or zero
 * @param released holds the capsules that have not been pruned, beginning with the one that the label named last
 * @param uploads holds the capsules that wait for the label to move, beginning with the oldest
 */
public record ReleaseCopies(int retain, Bytes32 lastComplete, List<Bytes32> released, List<Upload> uploads) {
    public static final int RETAIN_ALL = 0;
    static final ReleaseCopies NONE = new ReleaseCopies(RETAIN_ALL, Bytes32.ZERO, List.of(), List.of());

    /** This covers eleven years of daily releases. Older copies stay on the disk until the operator removes them. */
    private static final int MAX_RELEASED = 4_096;

    private static final int MAX_UPLOADS = 32;

    /** @param ticket says when the upload's publish began */
    public record Upload(Bytes32 capsule, long ticket, long atMillis) {}

    public Optional<Upload> upload(Bytes32 capsule) {
        return uploads.stream().filter(it -> it.capsule().equals(capsule)).findFirst();
    }

    public ReleaseCopies retaining(Optional<Integer> count) {
        return new ReleaseCopies(count.orElse(retain), lastComplete, released, uploads);
    }

    /** Returns the retention that a publish token's request leads to. A token may keep more releases, but never fewer, and never only one. */
    public Optional<Integer> retainForToken(Optional<Integer> asked) {
        return asked.map(it -> it == 1 ? 2 : it)
                .filter(it -> it == RETAIN_ALL || released.isEmpty() || it >= keptCount());
    }

    /** Makes a release the oldest, so that it is pruned before any other. */
    public ReleaseCopies demoting(Bytes32 capsule) {
        return new ReleaseCopies(
                retain,
                lastComplete,
                released.stream().sorted(Comparator.comparing(capsule::equals)).toList(),
                uploads);
    }

    public ReleaseCopies completed(Bytes32 capsule) {
        return new ReleaseCopies(retain, capsule, released, uploads);
    }

    /** If two publishes upload the same capsule, the later ticket counts. */
    public ReleaseCopies uploading(Upload upload) {
        if (upload(upload.capsule()).filter(it -> it.ticket() > upload.ticket()).isPresent()) {
            return this;
        }
        List<Upload> all = Stream.concat(uploadsBut(Set.of(upload.capsule())).stream(), Stream.of(upload))
                .toList();
        return new ReleaseCopies(retain, lastComplete, released, all)
                .abandoning(it -> all.size() > MAX_UPLOADS && it.equals(all.getFirst()));
    }

    /** An abandoned upload counts as the oldest release, so it never displaces a real one. */
    ReleaseCopies abandoning(Predicate<Upload> abandoned) {
        return new ReleaseCopies(
                retain,
                lastComplete,
                joined(released.stream(), uploads.stream().filter(abandoned).map(Upload::capsule)),
                uploads.stream().filter(abandoned.negate()).toList());
    }

    /** An upload of this capsule stays if its publish began after the move, because that publish has yet to count. */
    ReleaseCopies releasing(Bytes32 capsule, long ticket) {
        return new ReleaseCopies(retain, lastComplete, joined(Stream.of(capsule), released.stream()), uploads)
                .abandoning(it -> it.capsule().equals(capsule) && it.ticket() <= ticket);
    }

    ReleaseCopies without(Set<Bytes32> gone) {
        return new ReleaseCopies(
                retain,
                lastComplete,
                released.stream().filter(it -> !gone.contains(it)).toList(),
                uploadsBut(gone));
    }

    /** Returns the releases beyond this count, beginning with the oldest. */
    List<Bytes32> beyond(int count) {
        return released.stream()
                .skip(count)
                .filter(it -> upload(it).isEmpty())
                .toList()
                .reversed();
    }

    /** Returns the releases that the label keeps. A series of bad releases must not displace the one that the servers still run. */
    Set<Bytes32> kept() {
        return Stream.concat(
                        released.stream().limit(keptCount()), released.stream().filter(lastComplete::equals))
                .collect(Collectors.toSet());
    }

    int keptCount() {
        return retain == RETAIN_ALL ? MAX_RELEASED : retain;
    }

    private List<Upload> uploadsBut(Set<Bytes32> capsules) {
        return uploads.stream().filter(it -> !capsules.contains(it.capsule())).toList();
    }

    private static List<Bytes32> joined(Stream<Bytes32> newer, Stream<Bytes32> older) {
        return Stream.concat(newer, older).distinct().limit(MAX_RELEASED).toList();
    }

    void write(ByteWriter out) {
        Fields.writeList(out.u16(retain).bytes32(lastComplete), released, out::bytes32);
        Fields.writeList(
                out, uploads, it -> out.bytes32(it.capsule()).i64(it.ticket()).i64(it.atMillis()));
    }

    static ReleaseCopies read(ByteReader in) {
        return new ReleaseCopies(
                in.u16(),
                in.bytes32(),
                Fields.readList(in, MAX_RELEASED, in::bytes32),
                Fields.readList(in, MAX_UPLOADS, () -> new Upload(in.bytes32(), in.i64(), in.i64())));
    }
}
