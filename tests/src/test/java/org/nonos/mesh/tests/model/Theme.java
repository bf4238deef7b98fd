package org.nonos.mesh.tests.model;

import java.util.List;
import java.util.Set;
import org.nonos.mesh.tests.model.Step.Kind;

/** Seeds take turns with these groups of kinds. A sequence draws about three quarters of its steps from its group. */
enum Theme {
    WATCHES(Kind.KEEP_WATCH, Kind.RUN_WATCH, Kind.MOVE, Kind.UPLOAD, Kind.SHARE),
    MIRRORS(
            Kind.OVERFLOW,
            Kind.OFFLINE,
            Kind.FRESH,
            Kind.SERVE_ALONE,
            Kind.FILL_QUOTA,
            Kind.WEB_ON,
            Kind.NEW_LINK,
            Kind.REPAIR),
    BACKUPS(Kind.BACK_UP, Kind.RESTORE, Kind.RECOVER_NAME, Kind.ROTATE, Kind.UPDATE),
    MISTAKES(Kind.CANCEL, Kind.EXCLUDE, Kind.EMPTY_SOURCE, Kind.INTERRUPTED_GET, Kind.FOLLOW, Kind.NEW_LINK),
    ACCIDENTS(Kind.CLOCK_JUMP, Kind.KILL, Kind.OFFLINE, Kind.RESTORE, Kind.WAIT, Kind.REPAIR),
    EVERYTHING;

    private static final int FACTOR = 10;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<Kind> kinds;

    Theme(Kind... kinds) {
        this.kinds = Set.of(kinds);
    }

    static Theme of(long seed) {
        return List.of(values()).get(Math.floorMod(seed, values().length));
    }

    boolean has(Kind kind) {
        return kinds.contains(kind);
    }

    int weightOf(Kind kind) {
        return has(kind) ? FACTOR * kind.weight : kind.weight;
    }
}
