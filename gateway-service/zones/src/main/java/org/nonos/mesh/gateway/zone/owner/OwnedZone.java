package org.nonos.mesh.gateway.zone.owner;

import java.util.Collection;
import java.util.List;
import org.nonos.mesh.gateway.zone.message.Fields;
import org.nonos.mesh.gateway.zone.store.RowFormat;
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
 */
public record OwnedZone(
        String name,
        ZoneAddress address,
        byte[] keyBytes,
        ZoneHead head,
        WrittenVersion written,
        List<NodeId> holders) {
    static final RowFormat<OwnedZone> FORMAT = new RowFormat<>(OwnedZone::write, OwnedZone::read);

    public Bytes32 hash() {
        return address.id().hash();
    }

    /** Of {@link #head}; empty if that is a withdrawal. */
    public ZoneContent content() {
        return head.open(address).asOptional().orElse(WrittenVersion.EMPTY.content());
    }

    /** Whether the mesh has other content than this node wrote: after a restored backup, a second writer, or a theft. */
    public boolean isOvertaken() {
        return !content().equals(written.content());
    }

    WorkingKey key() {
        return RowFormat.stored(WorkingKey.decode(keyBytes));
    }

    long lifetimeMillis() {
        return head.expiresAtMillis() - head.signedAtMillis();
    }

    OwnedZone with(ZoneHead next) {
        return new OwnedZone(name, address, keyBytes, next, written, holdersOf(next));
    }

    OwnedZone heldBy(Collection<NodeId> mirrors) {
        return new OwnedZone(name, address, keyBytes, head, written, List.copyOf(mirrors));
    }

    List<NodeId> holdersOf(ZoneHead next) {
        return next.packs().equals(head.packs()) ? holders : List.of();
    }

    private void write(ByteWriter out) {
        written.write(out.text(name).text(address.secretText()).var(keyBytes).bytes(head.encode()));
        Fields.writeList(out, holders, it -> out.bytes32(it.key()));
    }

    private static OwnedZone read(ByteReader in) {
        return new OwnedZone(
                in.text(RowFormat.MAX_LENGTH),
                RowFormat.stored(ZoneLink.parse(in.text(RowFormat.MAX_LENGTH))).address(),
                in.var(RowFormat.MAX_LENGTH),
                RowFormat.readHead(in),
                WrittenVersion.read(in),
                Fields.readList(in, RowFormat.MAX_LENGTH, () -> new NodeId(in.bytes32())));
    }

    @Override
    public String toString() {
        return "OwnedZone[]";
    }
}
