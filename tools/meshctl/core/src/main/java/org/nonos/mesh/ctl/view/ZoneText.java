package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.protocol.text.Plurals;

/** Zones as people read about them. */
public final class ZoneText {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private ZoneText() {}

    public static String time(long millis) {
        return TIME.format(Instant.ofEpochMilli(millis));
    }

    public static String size(int entries, long bytes) {
        return Sizes.bytes(bytes) + (entries == 1 ? "" : " in " + Sizes.count(entries) + " files and folders");
    }

    /** A withdrawal has the highest number there is, which tells nobody anything. */
    public static String version(ZoneJson zone) {
        return zone.knownState() == ZoneJson.State.WITHDRAWN ? "-" : zone.version();
    }

    /** What the zone holds. */
    public static String title(ZoneJson zone) {
        return zone.title().isEmpty() ? size(zone.entries(), zone.bytes()) : PeerText.plain(zone.title());
    }

    /** When its copies were last looked for. */
    public static String checked(ZoneJson zone) {
        return zone.checkedAtMillis() == 0 ? "-" : time(zone.checkedAtMillis());
    }

    /** Who keeps the zone. */
    public static String availability(ZoneJson zone) {
        int copies = zone.mirrors().size();
        return switch (zone.knownState()) {
            case MIRRORED ->
                Plurals.count(copies, "copy on a mirror", "copies on mirrors")
                        + ", so this machine may be switched off";
            case LOCAL -> "no mirror has a copy, so the link works only while this node runs";
            case UNAVAILABLE -> "stored on this node, but nobody serves it, so the link does not work yet";
            case WAITING -> "readers get the previous version until a mirror accepts this one";
            case LABELS -> "no files, only labels";
            case PLACING -> "being copied to mirrors";
            case EXPIRED -> "expired on " + time(zone.expiresAtMillis());
            case WITHDRAWN, UNKNOWN -> zone.state();
        };
    }

    public static void printWarnings(ZoneJson zone, PrintStream out) {
        zone.warnings().forEach(warning -> out.println("warning: " + PeerText.plain(warning)));
    }

    /**
     * Names the labels whose capsule has no known holder yet. The node warns of those only once it has been connected for a while.
     *
     * @param prefix begins each line, such as {@code "note: "}
     */
    public static void printUnheardLabels(ZoneJson zone, String prefix, PrintStream out) {
        new TreeMap<>(zone.labelHolders()).forEach((label, holders) -> {
            if (holders.equals("unheard")) {
                String capsule = PeerText.plain(zone.labels().getOrDefault(label, "CAPSULE"));
                out.println(prefix + "this node does not offer the capsule that the label " + PeerText.plain(label)
                        + " names, and has not heard of another holder yet. To fetch it, run mesh seed " + capsule
                        + ". If that finds no holder, run the same command first on a node that has the capsule,"
                        + " or publish the release again.");
            }
        });
    }

    /** Says that a zone is new, because a mistyped name or an old backup would otherwise look like an update. */
    public static String created(String name) {
        return "the zone " + name + " is new, so no existing follower knows it; if you meant to update a zone, check"
                + " the name with mesh zone list, or run mesh zone recover after restoring a backup";
    }

    /** Says until when other nodes can read the zone's labels if this node stops now. */
    public static Optional<String> lifetimeWithoutOwner(ZoneJson zone) {
        if (zone.lastsUntilMillis() == 0 || zone.undelivered()) {
            return Optional.empty();
        }
        return Optional.of("without this node, the label lasts until " + time(zone.lastsUntilMillis())
                + (zone.name() == null ? "" : "; the node renews it while it runs"));
    }

    public static void print(ZoneJson zone, boolean closedMesh, PrintStream out) {
        Table rows = new Table("link", zone.link())
                .row("name", Objects.requireNonNullElse(zone.name(), "-"))
                .row("id", zone.zoneId())
                .row("version", version(zone))
                .row("holds", title(zone))
                .row("state", availability(zone))
                .row("readers", LinkText.readers(zone, closedMesh))
                .row(
                        "until",
                        time(zone.expiresAtMillis()) + (zone.name() == null ? "" : " (renewed while this node runs)"));
        if (zone.lastsUntilMillis() != 0 && !zone.labels().isEmpty()) {
            rows.row("labels last", "until " + time(zone.lastsUntilMillis()) + " without this node");
        }
        rows.row("size", size(zone.entries(), zone.bytes()))
                .row("retained", Sizes.bytes(zone.retainedBytes()) + " of earlier lists of files")
                .row("copies", zone.mirrors().size() + " of " + zone.wantedCopies() + " at the last check")
                .row("checked", checked(zone))
                .row("directories", String.valueOf(zone.directories()))
                .row("root key", zone.hasRootKey() ? "on this node" : "offline");
        zone.mirrors().forEach(mirror -> rows.row("mirror", mirror));
        new TreeMap<>(zone.labels()).forEach((label, target) -> rows.row("label", label + " " + target));
        rows.print(out, "");
    }
}
