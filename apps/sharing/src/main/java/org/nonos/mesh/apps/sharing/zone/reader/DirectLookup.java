package org.nonos.mesh.apps.sharing.zone.reader;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.store.DirectTable;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.ZoneLink;

/** Looks zones up for a read that may be direct, and chooses the one mirror that will see the reader. */
public record DirectLookup(NodeId self, ZoneResolver resolver, DirectTable table, FollowedZones followed) {

    /** The role for {@link Isolation}: by timing, a mirror can tell whose lookup came before a direct read. */
    static final String ROLE = "direct-read";

    public FoundZone find(ZoneLink link, boolean stale, DirectChoice choice) {
        return find(link, stale, choice, LookupMode.SINGLE);
    }

    public FoundZone find(ZoneLink link, boolean stale, DirectChoice choice, LookupMode mode) {
        if (mode == LookupMode.LISTED) {
            return followed.findLabel(link, true, false);
        }
        Set<NodeId> remembered = table.remembered();
        if (choice == DirectChoice.CIRCUITS || (choice == DirectChoice.REMEMBERED && remembered.isEmpty())) {
            return lookUp(link, stale, ZoneResolver.ROLE, mode);
        }
        FoundZone found = lookUp(link, stale, ROLE, mode);
        List<NodeId> contacts = link.contacts().stream().map(Contact::node).toList();
        // Only those that the owner has signed: any peer can claim to hold a zone, and anybody can edit a link.
        return found.head().mirrors().stream()
                .filter(it -> !it.equals(self) && (choice == DirectChoice.DIRECT || remembered.contains(it)))
                .min(Comparator.comparing((NodeId it) -> !remembered.contains(it))
                        .thenComparing(it -> !contacts.contains(it))
                        .thenComparingInt(it -> found.holders().indexOf(new Destination.Mirror(it))))
                .map(found::directFrom)
                .orElse(found);
    }

    private FoundZone lookUp(ZoneLink link, boolean stale, String role, LookupMode mode) {
        Isolation isolation = Isolation.of(role, link.address().id().hash());
        return mode == LookupMode.SINGLE
                ? resolver.find(link, stale, isolation)
                : followed.find(link, stale, isolation.withVanguards(), mode == LookupMode.RECHECK);
    }
}
