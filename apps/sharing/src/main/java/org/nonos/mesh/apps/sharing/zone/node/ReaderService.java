package org.nonos.mesh.apps.sharing.zone.node;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.apps.sharing.zone.reader.FoundZone;
import org.nonos.mesh.apps.sharing.zone.reader.LookupMode;
import org.nonos.mesh.apps.sharing.zone.reader.NameLookup;
import org.nonos.mesh.apps.sharing.zone.reader.PetnameTable;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneLink;

/** What users do with other people's zones: they resolve links and names, read files, and keep petnames. */
public final class ReaderService {
    /** What a link or a name leads to. */
    public sealed interface Opened {
        /** The link leads to a zone, which is now open for reading. */
        record Files(ReadTable.Read read) implements Opened {}

        /**
         * @param confirmed whether other nodes have confirmed every zone on the way to the label
         * @param followed the zone that has the label, if the reader follows it
         */
        record Label(Resolution.Target target, boolean confirmed, Optional<ReadTable.Read> followed)
                implements Opened {}
    }

    private final NodeRoles roles;

    public ReaderService(NodeRoles roles) {
        this.roles = roles;
    }

    /**
     * @param stale whether an expired head is acceptable
     * @param whole whether the whole zone is fetched, so that its mirror does not learn which part is wanted
     */
    public Opened open(String typed, boolean stale, boolean whole, DirectChoice choice, LookupMode mode) {
        Function<ZoneLink, FoundZone> find = link -> roles.lookup().find(link, stale, choice, mode);
        NameLookup lookup = new NameLookup(find);
        return switch (roles.resolver().resolve(typed, lookup::find)) {
            case Resolution.Zone(ZoneLink link) -> {
                ReadTable.Read read = reads().open(lookup.find(link), link.path(), whole);
                reads().lookups().note(read, () -> findAgain(typed, link.path(), find), mode != LookupMode.SINGLE);
                yield new Opened.Files(read);
            }
            case Resolution.Target target ->
                new Opened.Label(
                        target,
                        lookup.isConfirmed(),
                        lookup.last().filter(_ -> mode != LookupMode.SINGLE).map(reads()::openLabels));
            case Resolution.Pending _ -> throw new IllegalStateException("a label is unresolved");
        };
    }

    private Optional<FoundZone> findAgain(String typed, String path, Function<ZoneLink, FoundZone> find) {
        return roles.resolver().resolve(typed, find) instanceof Resolution.Zone(ZoneLink link)
                        && link.path().equals(path)
                ? Optional.of(find.apply(link))
                : Optional.empty();
    }

    /** Returns the reads that are open. */
    public ReadTable reads() {
        return roles.reads();
    }

    public List<PetnameTable.Binding> names() {
        return roles.names().all();
    }

    public PetnameTable.Binding addName(Petname name, String typed, boolean replace) {
        return roles.addName(name, roles.resolver().linkOf(typed), replace);
    }

    public void removeName(Petname name) {
        roles.names().remove(name);
    }
}
