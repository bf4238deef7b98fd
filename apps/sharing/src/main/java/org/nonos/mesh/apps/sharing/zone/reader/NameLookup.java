package org.nonos.mesh.apps.sharing.zone.reader;

import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.zone.ZoneLink;

/** Looks up the zones on the way of one name. A label of an unconfirmed zone may be outdated, so nothing after it is confirmed. */
public final class NameLookup {
    private final Function<ZoneLink, FoundZone> lookup;
    private boolean confirmed = true;
    private Optional<FoundZone> last = Optional.empty();

    public NameLookup(Function<ZoneLink, FoundZone> lookup) {
        this.lookup = lookup;
    }

    public FoundZone find(ZoneLink link) {
        FoundZone found = lookup.apply(link);
        confirmed = confirmed && found.confirmed();
        last = Optional.of(confirmed ? found : found.unconfirmed());
        return last.get();
    }

    /** Returns the zone that was looked up last. */
    public Optional<FoundZone> last() {
        return last;
    }

    /** Whether other nodes have confirmed all zones so far. */
    public boolean isConfirmed() {
        return confirmed;
    }
}
