package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.ZoneLink;

/** Who can use a link, and what it reveals. */
public final class LinkText {

    public static final String MIRROR_HINT =
            "to get a mirror, ask a friend with a server to run mesh mirror invite --quota 5G, then"
                    + " run mesh mirror use TICKET";

    private LinkText() {}

    private static Optional<ZoneLink> link(ZoneJson zone) {
        return ZoneLink.parse(zone.link()).asOptional();
    }

    private static Reach reach(ZoneJson zone) {
        return zone.opensInBrowsers()
                ? Reach.INTERNET
                : Reach.of(link(zone).map(ZoneLink::endpoints).orElse(List.of()));
    }

    /** The subject of "… can get it". */
    public static String readers(ZoneJson zone, boolean closedMesh) {
        if (closedMesh) {
            return zone.opensInBrowsers()
                    ? "anybody who has the link (even outside this closed mesh)"
                    : "whoever has the link and this mesh's realm key";
        }
        return switch (reach(zone)) {
            case INTERNET -> "anybody who has the link";
            case IPV6 -> "whoever has the link and IPv6";
            case OVERLAY -> "whoever has the link and uses the same overlay network (Tor or Anyone)";
            case LOCAL -> "whoever has the link and is in this network or mesh";
            case MESH -> "whoever has the link and is in your mesh";
        };
    }

    /** @param forStrangers whether the user may take a link without addresses for one that works everywhere */
    public static void warnIfConfined(ZoneJson zone, boolean forStrangers, PrintStream out) {
        Reach reach = reach(zone);
        if (reach == Reach.LOCAL) {
            out.println(
                    "warning: nobody outside this network or mesh can reach this link, because its addresses are private");
        } else if (reach == Reach.MESH && forStrangers) {
            out.println(
                    "warning: nobody outside your mesh can reach this link, because it names no address; a mirror or --invite adds one");
        } else if (reach == Reach.IPV6) {
            out.println(
                    "warning: nobody outside can reach this link unless they have IPv6 and no router filters it, as most home routers do");
        }
    }

    /** Empty unless the link opens in browsers. */
    public static Optional<String> webWarning(ZoneJson zone) {
        return WebAddress.of(zone.link().split("#", 2)[0])
                .map(it -> "browser readers are not anonymous, and whoever controls " + it.url()
                        + " can serve code that steals the key");
    }

    /** Empty unless the link names the owner's node. */
    public static Optional<String> invitation(ZoneJson zone) {
        return link(zone)
                .flatMap(ZoneLink::inviter)
                .map(it -> "the link reveals this node's id and addresses"
                        + (zone.expiresAtMillis() - it.expiresAtMillis()
                                        > Duration.ofHours(1).toMillis()
                                ? "; new readers can connect with it until " + ZoneText.time(it.expiresAtMillis())
                                        + ", and mesh zone show --invite prints a link that lasts longer"
                                : ""));
    }
}
