package org.nonos.mesh.gateway.zone.reader;

import java.util.function.Function;
import org.nonos.mesh.zone.ZoneLink;

/** Looks up the zones on the way of one name. A label of an unconfirmed zone may be outdated, so nothing after it is confirmed. */
public final class NameLookup {
    private final Function<ZoneLink, FoundZone> lookup;
    private boolean confirmed = true;

    public NameLookup(Function<ZoneLink, FoundZone> lookup) {
        this.lookup = lookup;
    }

    public FoundZone find(ZoneLink link) {
        FoundZone found = lookup.apply(link);
        confirmed = confirmed && found.confirmed();
        return confirmed ? found : found.unconfirmed();
    }

    /** Whether other nodes have confirmed all zones so far. */
    public boolean isConfirmed() {
        return confirmed;
    }
}
