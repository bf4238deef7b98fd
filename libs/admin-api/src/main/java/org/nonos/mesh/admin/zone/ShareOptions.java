package org.nonos.mesh.admin.zone;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How files are shared.
 *
 * @param name of the zone to make or update; null for a new plain share
 * @param seconds how long the head lasts; null: as before, else 7 days, or 90 with a name
 * @param copies on mirrors; null: as before, else 5
 * @param single the archive holds one file, which is shared as a file
 * @param fresh neither compress nor reuse stored content
 * @param background answer as soon as the version is on this node's disk, in the state {@code placing}
 * @param force even if the update removes all or nearly all of the zone
 * @param direct true: to invited mirrors without relays, so they see the node; false: over circuits; null: as remembered
 * @param overwrite even if the newest version was written elsewhere
 * @param mirrors addresses of the only invited mirrors that a new zone uses, or {@link #OPEN_MIRRORS}; empty: as before, else all
 */
public record ShareOptions(
        @Nullable String name,
        @Nullable Long seconds,
        @Nullable Integer copies,
        boolean single,
        boolean fresh,
        boolean background,
        boolean force,
        @Nullable Boolean direct,
        boolean overwrite,
        List<String> mirrors) {
    /** In the place of addresses: use no ticket. */
    public static final String OPEN_MIRRORS = "open";

    public static final ShareOptions DEFAULT = new ShareOptions(null, null, null, false, false, false);

    /** Direct only where that is remembered. */
    public ShareOptions(
            @Nullable String name,
            @Nullable Long seconds,
            @Nullable Integer copies,
            boolean single,
            boolean fresh,
            boolean background,
            boolean force) {
        this(name, seconds, copies, single, fresh, background, force, null, false, List.of());
    }

    /** Without force. */
    public ShareOptions(
            @Nullable String name,
            @Nullable Long seconds,
            @Nullable Integer copies,
            boolean single,
            boolean fresh,
            boolean background) {
        this(name, seconds, copies, single, fresh, background, false);
    }
}
