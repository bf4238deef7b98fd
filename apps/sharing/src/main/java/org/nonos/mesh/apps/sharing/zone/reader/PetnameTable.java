package org.nonos.mesh.apps.sharing.zone.reader;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneVersion;

/** The reader's own names for links. */
public final class PetnameTable {
    private static final int MAX_NAMES = 10_000;

    /** A name with its link. */
    public record Binding(Petname name, ZoneLink link) {}

    private final RowTable<Binding> table;

    public PetnameTable(RowTable.Source tables) {
        this.table = tables.openConcealed(
                "names",
                new RowFormat<>(
                        (it, out) -> out.text(it.name().text()).text(it.link().secretText()),
                        in -> new Binding(
                                new Petname(in.text(RowFormat.MAX_LENGTH)),
                                RowFormat.stored(ZoneLink.parse(in.text(RowFormat.MAX_LENGTH))))));
    }

    public Optional<ZoneLink> find(Petname name) {
        return table.get(keyOf(name)).map(Binding::link);
    }

    public List<Binding> all() {
        return table.values().toList();
    }

    /** An invitation in the link is dropped: it expires, and names a node. */
    public synchronized Binding put(Petname name, ZoneLink link, boolean replace) {
        Optional<ZoneLink> old = find(name);
        if (!replace && old.filter(it -> !it.address().equals(link.address())).isPresent()) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NAME_TAKEN,
                    "That name already refers to another zone; choose another name, or remove this one first.");
        }
        if (old.isEmpty() && table.keys().size() >= MAX_NAMES) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "This node has reached its limit of " + MAX_NAMES + " names; remove some.");
        }
        ZoneVersion min = old.filter(it -> it.address().equals(link.address()))
                .map(ZoneLink::min)
                .filter(it -> it.compareTo(link.min()) > 0)
                .orElse(link.min());
        Binding binding = new Binding(
                name,
                new ZoneLink(link.address(), link.path(), min, link.mirrors(), Optional.empty(), link.contacts()));
        table.put(keyOf(name), binding);
        return binding;
    }

    public void remove(Petname name) {
        if (!table.keys().contains(keyOf(name))) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNKNOWN_NAME,
                    "This node does not know that name; mesh name list shows those that it does.");
        }
        table.remove(keyOf(name));
    }

    private static Bytes32 keyOf(Petname name) {
        return Hashes.domain("zone-petname", name.text().getBytes(UTF_8));
    }
}
