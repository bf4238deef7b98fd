package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The last head that mirrors are known to have held. Readers keep getting it until a mirror holds a later version.
 *
 * @param later the hashes of the contents that this node has signed since; a higher head with any other was written elsewhere
 */
public record MirroredHead(ZoneHead head, List<Bytes32> later) {
    private static final int MAX_LATER = 1_024;

    static Optional<MirroredHead> of(ZoneHead head) {
        return head.packs().isEmpty() ? Optional.empty() : Optional.of(new MirroredHead(head, List.of()));
    }

    MirroredHead followedBy(ZoneContent content) {
        return new MirroredHead(
                head,
                Stream.concat(later.stream().limit(MAX_LATER - 1L), Stream.of(hashOf(content)))
                        .toList());
    }

    boolean isFollowedBy(ZoneContent content) {
        return later.contains(hashOf(content));
    }

    private static Bytes32 hashOf(ZoneContent content) {
        return Hashes.sha256(content.encodeSecret());
    }

    void write(ByteWriter out) {
        Fields.writeList(out.bytes(head.encode()), later, out::bytes32);
    }

    static MirroredHead read(ByteReader in) {
        return new MirroredHead(RowFormat.readHead(in), Fields.readList(in, MAX_LATER, in::bytes32));
    }
}
