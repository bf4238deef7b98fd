package org.nonos.mesh.apps.sharing.zone.reader;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The version of a zone that a reader uses.
 *
 * @param confirmed whether another node showed this head or the operator has just brought it in a file, and those of the zones whose labels led to it
 * @param holders best first
 * @param direct the mirror that is read without relays
 * @param isolation of the lookup; if it has vanguards, so has the read
 * @param witnesses the other nodes that showed this head
 */
public record FoundZone(
        ZoneHead head,
        ZoneContent content,
        boolean confirmed,
        List<Destination> holders,
        Optional<NodeId> direct,
        Isolation isolation,
        List<NodeId> witnesses) {

    FoundZone unconfirmed() {
        return new FoundZone(head, content, false, holders, direct, isolation, witnesses);
    }

    FoundZone directFrom(NodeId mirror) {
        return new FoundZone(
                head,
                content,
                confirmed,
                Stream.concat(Stream.of(new Destination.Mirror(mirror)), holders.stream())
                        .distinct()
                        .toList(),
                Optional.of(mirror),
                isolation,
                witnesses);
    }
}
