package org.nonos.mesh.apps.sharing.zone.reader;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.bound.BoundedMap;

/**
 * Remembers how each read was looked up. A read may be opened long before anybody asks for its files, and the owner may have replaced or
 * withdrawn them by then.
 */
public final class ReadLookups {
    /** A download that follows its lookup this closely needs no second one. */
    public static final long FRESH_MILLIS = 2 * Intervals.SECOND;

    /** @param again resolves the same text once more, and returns nothing if it no longer leads to the same path of a zone */
    private record Lookup(Supplier<Optional<FoundZone>> again, long atMillis, boolean begun) {}

    private final ZoneContext context;
    private final Map<String, Lookup> lookups = Collections.synchronizedMap(new BoundedMap<>(ReadTable.MAX_READS));

    ReadLookups(ZoneContext context) {
        this.context = context;
    }

    /** @param begun is true for a follower's read, because a follower looks for later versions by itself */
    public void note(ReadTable.Read read, Supplier<Optional<FoundZone>> again, boolean begun) {
        lookups.put(read.id(), new Lookup(again, context.steadyMillis(), begun));
    }

    /** Checks the read before its first use. It then stays with its version, so that a download can be resumed or read in parts. */
    public void begin(ReadTable.Read read) {
        Lookup lookup = lookups.get(read.id());
        if (lookup != null && !lookup.begun()) {
            requireCurrent(read);
            lookups.put(read.id(), new Lookup(lookup.again(), lookup.atMillis(), true));
        }
    }

    /**
     * Repeats the read's lookup unless that is fresh. It blocks.
     *
     * @throws ZoneFailure if the files have been replaced or withdrawn, or have expired
     */
    public void requireCurrent(ReadTable.Read read) {
        Lookup lookup = lookups.get(read.id());
        if (lookup != null
                && context.steadyMillis() - lookup.atMillis() > FRESH_MILLIS
                && lookup.again()
                        .get()
                        .filter(it -> it.content()
                                .files()
                                .equals(read.zone().content().files()))
                        .isEmpty()) {
            throw ZoneFailure.conflict(
                    ErrorCodes.VERSION_CHANGED,
                    "The owner has replaced these files since the link was opened; open it again to get the new ones.");
        }
    }

    /** Keeps the order of eviction the same as that of the reads. */
    void touch(String id) {
        var _ = lookups.get(id);
    }
}
