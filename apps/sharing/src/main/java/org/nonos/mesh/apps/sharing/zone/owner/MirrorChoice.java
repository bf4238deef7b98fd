package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.zone.HeadSettings;

/**
 * How one share reaches its mirrors.
 *
 * @param only the invited mirrors that the zone may use; if it is empty, the earlier choice stays
 * @param direct the invited mirrors that are reached without relays
 */
record MirrorChoice(Optional<List<NodeId>> only, Set<NodeId> direct) {
    MirrorChoice withoutDirect(NodeId mirror) {
        return new MirrorChoice(
                only, direct.stream().filter(it -> !it.equals(mirror)).collect(Collectors.toSet()));
    }

    void write(ByteWriter out) {
        Fields.writeList(out, only.stream().toList(), mirrors -> writeMirrors(out, mirrors));
        writeMirrors(out, direct);
    }

    static MirrorChoice read(ByteReader in) {
        return new MirrorChoice(
                Fields.readList(in, 1, () -> readMirrors(in)).stream().findFirst(), Set.copyOf(readMirrors(in)));
    }

    static void writeMirrors(ByteWriter out, Collection<NodeId> mirrors) {
        Fields.writeList(out, mirrors, it -> out.bytes32(it.key()));
    }

    static List<NodeId> readMirrors(ByteReader in) {
        return Fields.readList(in, HeadSettings.MAX_MIRRORS, () -> new NodeId(in.bytes32()));
    }
}
