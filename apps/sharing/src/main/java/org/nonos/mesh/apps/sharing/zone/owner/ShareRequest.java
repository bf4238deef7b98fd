package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.Petname;

/**
 * What the owner chooses; what is empty stays as it was, or takes its default.
 *
 * @param single share the one entry as a file, not as a folder
 * @param fresh neither compress nor reuse packs
 * @param force even if nearly all of the previous version goes
 * @param mirrors the only invited mirrors that the zone may use
 */
public record ShareRequest(
        Optional<Petname> name,
        Optional<Long> lifetimeMillis,
        Optional<Integer> copies,
        boolean single,
        boolean fresh,
        boolean force,
        DirectChoice direct,
        Optional<Set<NodeId>> mirrors) {
    private static final long PLAIN_LIFETIME_MILLIS = 7 * Intervals.DAY;
    private static final int DEFAULT_COPIES = 5;

    static final ShareRequest UNCHANGED =
            new ShareRequest(Optional.empty(), Optional.empty(), Optional.empty(), false, false);

    public ShareRequest {
        if (lifetimeMillis
                .filter(it -> it < Intervals.SECOND || it > HeadSettings.MAX_LIFETIME_MILLIS)
                .isPresent()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "A link must last from a second to 90 days; a zone with a name is renewed for as long as"
                            + " this node runs.");
        }
        if (copies.filter(it -> it < 0 || it > HeadSettings.MAX_COPIES).isPresent()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_INPUT,
                    "The number of copies must be from 0 to " + HeadSettings.MAX_COPIES + ".");
        }
    }

    public ShareRequest(
            Optional<Petname> name,
            Optional<Long> lifetimeMillis,
            Optional<Integer> copies,
            boolean single,
            boolean fresh) {
        this(name, lifetimeMillis, copies, single, fresh, false);
    }

    public ShareRequest(
            Optional<Petname> name,
            Optional<Long> lifetimeMillis,
            Optional<Integer> copies,
            boolean single,
            boolean fresh,
            boolean force) {
        this(name, lifetimeMillis, copies, single, fresh, force, DirectChoice.REMEMBERED, Optional.empty());
    }

    /** @param mirrors chooses so many */
    HeadSettings settings(Realm realm, boolean named, Optional<OwnedZone> before, IntFunction<List<NodeId>> mirrors) {
        Optional<OwnedZone> old = before.filter(it -> !it.head().isWithdrawn());
        int count = copies.or(() -> old.map(it -> it.head().copies())).orElse(DEFAULT_COPIES);
        return new HeadSettings(
                realm,
                lifetimeMillis
                        .or(() -> old.map(OwnedZone::lifetimeMillis))
                        .orElse(named ? HeadSettings.MAX_LIFETIME_MILLIS : PLAIN_LIFETIME_MILLIS),
                count,
                mirrors.apply(Math.min(count, HeadSettings.MAX_MIRRORS)));
    }
}
