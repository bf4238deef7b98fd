package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.WebAddress;

/** Remembers which mirror serves each owned zone to browsers. */
public final class WebHosts {
    record Host(NodeId mirror, WebAddress address) {}

    private static final RowFormat<Host> FORMAT = new RowFormat<>(
            (it, out) -> out.bytes32(it.mirror().key()).text(it.address().url()),
            in -> new Host(new NodeId(in.bytes32()), new WebAddress(in.text(WebAddress.MAX_CHARS))));

    private final RowTable<Host> table;

    public WebHosts(RowTable.Source tables) {
        this.table = tables.open("web-links", FORMAT);
    }

    Optional<WebAddress> addressOf(Bytes32 zone) {
        return table.get(zone).map(Host::address);
    }

    Optional<NodeId> mirrorOf(Bytes32 zone) {
        return table.get(zone).map(Host::mirror);
    }

    void put(Bytes32 zone, Host host) {
        table.put(zone, host);
    }

    void remove(Bytes32 zone) {
        table.remove(zone);
    }

    void retain(Set<Bytes32> zones) {
        table.keys().stream().filter(it -> !zones.contains(it)).toList().forEach(table::remove);
    }
}
