package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;

/**
 * A zone whose working key this node has.
 *
 * @param name empty for a plain share, which is not renewed
 * @param keyBytes decoded only to sign, which takes milliseconds
 * @param head the highest that is known, whoever signed it
 * @param holders the mirrors that had its packs at the last check
 * @param mirrored empty if readers depend on this node
 * @param possibleHolders the mirrors that may hold this version or an earlier one
 */
public record OwnedZone(
        String name,
        ZoneAddress address,
        byte[] keyBytes,
        ZoneHead head,
        WrittenVersion written,
        List<NodeId> holders,
        Optional<MirroredHead> mirrored,
        PossibleHolders possibleHolders) {
    static final RowFormat<OwnedZone> FORMAT = new RowFormat<>(OwnedZone::write, OwnedZone::read);

    public Bytes32 hash() {
        return address.id().hash();
    }

    /** Of {@link #head}; empty if that is a withdrawal. */
    public ZoneContent content() {
        return contentOf(head);
    }

    ZoneContent contentOf(ZoneHead any) {
        return any.open(address).asOptional().orElse(WrittenVersion.EMPTY.content());
    }

    /** Whether the head is kept from the directories, because mirrors hold only an earlier version. */
    public boolean isWaiting() {
        return mirrored.filter(it -> !it.head().version().equals(head.version()))
                .isPresent();
    }

    /** What readers get. */
    public ZoneHead published() {
        return isWaiting() ? mirrored.orElseThrow().head() : head;
    }

    /** Returns the mirrors that keep the zone now. Mirrors of earlier versions are among the {@link #possibleHolders}. */
    List<NodeId> mirrors() {
        return Stream.of(head.mirrors(), holders, published().mirrors())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** The packs that readers may ask for. */
    Set<Bytes32> servedPacks(long nowMillis) {
        Set<Bytes32> packs = new HashSet<>(head.packs());
        packs.addAll(published().packs());
        if (nowMillis < written.replacedUntilMillis()) {
            packs.addAll(written.replacedPacks());
        }
        return packs;
    }

    /** After a lookup has found a head above the published one. An update that waits yields to what was written elsewhere. */
    OwnedZone after(ZoneHead found) {
        if (found.isWithdrawn() && (found.isFinal() || name.isEmpty())) {
            return withdrawn(found);
        }
        if (isWaiting()
                && found.compareTo(head) < 0
                && (found.version().equals(published().version())
                        || mirrored.orElseThrow().isFollowedBy(contentOf(found)))) {
            return withPublished(found);
        }
        return with(found)
                .mirroredAs(MirroredHead.of(found).filter(_ -> !found.mirrors().isEmpty()));
    }

    OwnedZone withdrawn(ZoneHead withdrawal) {
        return new OwnedZone(
                name,
                address,
                keyBytes,
                withdrawal,
                WrittenVersion.EMPTY,
                mirrors(),
                Optional.empty(),
                possibleHoldersAfter(withdrawal));
    }

    /** No mirror is forgotten when a head is replaced, and a withdrawal awaits all of them. */
    PossibleHolders possibleHoldersAfter(ZoneHead next) {
        if (next.equals(head)) {
            return possibleHolders;
        }
        if (next.isWithdrawn()) {
            return awaitingAllBefore(next, List.of());
        }
        // A first head names mirrors before they are asked, and a renewal then drops those that never had the version.
        return possibleHolders.plus(
                next.version().equals(head.version()) ? holders : mirrors(),
                Math.max(head.expiresAtMillis(), published().expiresAtMillis()));
    }

    /**
     * Returns the possible holders for a head that removes files. Each of them must confirm that head. This node may run from a
     * backup and not know the latest renewal, so it waits for the current mirrors for a whole lifetime of the zone.
     *
     * @param others further mirrors that may hold a version
     */
    PossibleHolders awaitingAllBefore(ZoneHead next, Collection<NodeId> others) {
        long untilMillis = Math.max(
                next.signedAtMillis() + lifetimeMillis(),
                Math.max(head.expiresAtMillis(), published().expiresAtMillis()));
        return possibleHolders
                .plus(mirrors(), untilMillis)
                .plus(others, untilMillis)
                .awaitingAll();
    }

    OwnedZone withPossibleHolders(PossibleHolders others) {
        return new OwnedZone(name, address, keyBytes, head, written, holders, mirrored, others);
    }

    /** Records mirrors that have agreed to store the head, and so may hold its version even without an audit. */
    OwnedZone promisedBy(Collection<NodeId> mirrors) {
        return withPossibleHolders(possibleHolders.plus(mirrors, head.expiresAtMillis()));
    }

    OwnedZone withPublished(ZoneHead next) {
        return mirroredAs(mirrored.map(it -> new MirroredHead(next, it.later())));
    }

    OwnedZone mirroredAs(Optional<MirroredHead> other) {
        return new OwnedZone(name, address, keyBytes, head, written, holders, other, possibleHolders);
    }

    OwnedZone unnamed() {
        return new OwnedZone("", address, keyBytes, head, written, holders, mirrored, possibleHolders);
    }

    OwnedZone adopting(WrittenVersion version) {
        return new OwnedZone(name, address, keyBytes, head, version, holders, mirrored, possibleHolders);
    }

    /** Whether the mesh has other content than this node wrote: after a restored backup, a second writer, or a theft. */
    public boolean isOvertaken() {
        return !content().equals(written.content());
    }

    public WorkingKey key() {
        return RowFormat.stored(WorkingKey.decode(keyBytes));
    }

    long lifetimeMillis() {
        return head.expiresAtMillis() - head.signedAtMillis();
    }

    OwnedZone with(ZoneHead next) {
        return new OwnedZone(
                name,
                address,
                keyBytes,
                next,
                written,
                holdersOf(next),
                isWaiting() ? mirrored : mirrored.flatMap(_ -> MirroredHead.of(next)),
                possibleHoldersAfter(next));
    }

    /** A mirror that has the packs of a live head shows no earlier version, so it counts as having confirmed that head. */
    OwnedZone heldBy(Collection<NodeId> mirrors) {
        PossibleHolders possible = head.isWithdrawn()
                ? possibleHolders
                : promisedBy(holders).promisedBy(mirrors).possibleHolders.confirmedBy(mirrors);
        return new OwnedZone(
                name,
                address,
                keyBytes,
                head,
                written,
                List.copyOf(mirrors),
                mirrors.isEmpty() ? mirrored : MirroredHead.of(head),
                possible);
    }

    List<NodeId> holdersOf(ZoneHead next) {
        return next.packs().equals(head.packs()) ? holders : List.of();
    }

    private void write(ByteWriter out) {
        written.write(out.text(name).text(address.secretText()).var(keyBytes).bytes(head.encode()));
        Fields.writeList(out, holders, it -> out.bytes32(it.key()));
        Fields.writeList(out, mirrored.stream().toList(), it -> it.write(out));
        possibleHolders.write(out);
    }

    private static OwnedZone read(ByteReader in) {
        return new OwnedZone(
                in.text(RowFormat.MAX_LENGTH),
                RowFormat.stored(ZoneLink.parse(in.text(RowFormat.MAX_LENGTH))).address(),
                in.var(RowFormat.MAX_LENGTH),
                RowFormat.readHead(in),
                WrittenVersion.read(in),
                Fields.readList(in, RowFormat.MAX_LENGTH, () -> new NodeId(in.bytes32())),
                Fields.readList(in, 1, () -> MirroredHead.read(in)).stream().findFirst(),
                PossibleHolders.read(in));
    }

    @Override
    public String toString() {
        return "OwnedZone[]";
    }
}
