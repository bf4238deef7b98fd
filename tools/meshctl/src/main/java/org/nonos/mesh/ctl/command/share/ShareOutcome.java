package org.nonos.mesh.ctl.command.share;

import java.util.Objects;
import java.util.Optional;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.ShareOptions;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.ChangeText;
import org.nonos.mesh.ctl.view.LinkText;
import org.nonos.mesh.ctl.view.QrText;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.Terminal;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Tells who can get a new link, and keeps it working where only this machine has the files.
 */
final class ShareOutcome {

    private static final long WATCH_MILLIS = 2_000;

    private final NodeOptions node;
    private final NodeClient client;
    private final boolean onDemand;
    private boolean identical;

    /** @param onDemand the node stops with this command */
    ShareOutcome(NodeOptions node, NodeClient client, boolean onDemand) {
        this.node = node;
        this.client = client;
        this.onDemand = onDemand;
    }

    void stored(ZoneJson zone) {
        ChangeText.print(zone, System.err);
        identical = zone.changes() != null && zone.changes().identical();
    }

    static CtlFailure nobodyServes(String consequence) {
        return new CtlFailure(
                ExitCode.UNREACHABLE,
                "no node runs and no mirror has the files, so " + consequence
                        + "; use a mirror (mesh mirror use TICKET), start the node (mesh up, mesh service install), or run this in a terminal");
    }

    /** Before anything is stored. */
    void requireMirrorOrTerminal(ShareOptions options) {
        if (onDemand
                && !Terminal.isInteractive()
                && (Objects.equals(options.copies(), 0)
                        || (client.send(NodeApi.status()).links() == 0
                                && client.list(MirrorApi.used()).findAny().isEmpty()))) {
            throw nobodyServes("nothing was shared");
        }
    }

    int report(Answer<ZoneJson> placed, LinkForm form, boolean qr) {
        boolean serves = onDemand && placed.value().knownState() == ZoneJson.State.LOCAL;
        if (serves && !Terminal.isInteractive()) {
            throw abandon(placed.value());
        }
        Answer<ZoneJson> answer = form.apply(client, placed);
        ZoneJson zone = answer.value();
        LinkText.warnIfConfined(zone, !form.bare, System.err);
        node.show(System.out, answer, it -> System.out.println(it.link()));
        if (qr) {
            System.err.print(QrText.forTerminal(zone.link()));
        }
        if (zone.knownState() == ZoneJson.State.WAITING) {
            ZoneText.printWarnings(zone, System.err);
            System.err.println("version " + zone.version() + " is stored here, but not shared yet"
                    + (onDemand ? "; no node runs to try again, so repeat this command later" : ""));
            return ExitCode.TRY_LATER;
        }
        explain(zone, serves);
        if (zone.incomplete()) {
            System.err.println("version " + zone.version() + " is stored, but the share is not complete; "
                    + (onDemand && !serves
                            ? "no node runs to try again, so repeat this command later"
                            : "the node keeps trying, and mesh zone show says when no warning is left"));
        }
        if (serves) {
            serve(zone.zoneId());
        }
        return zone.knownState() == ZoneJson.State.UNAVAILABLE || zone.incomplete() ? ExitCode.TRY_LATER : ExitCode.OK;
    }

    private CtlFailure abandon(ZoneJson zone) {
        ZoneText.printWarnings(zone, System.err);
        if (zone.name() != null) {
            return nobodyServes("nobody can read this version yet");
        }
        client.send(ZoneApi.withdraw(zone.zoneId()));
        return nobodyServes("nothing was shared");
    }

    private void explain(ZoneJson zone, boolean serves) {
        boolean update = identical || (zone.name() != null && !zone.version().equals(ZoneVersion.FIRST.toString()));
        System.err.println("shared " + ZoneText.size(zone.entries(), zone.bytes())
                + (update
                        ? " as version " + zone.version()
                                + (identical ? "" : ", which added " + Sizes.bytes(zone.addedBytes()))
                        : zone.name() != null ? " under a new link" : "")
                + "; " + LinkText.readers(zone, RealmText.isClosed(client)) + " can get it until "
                + ZoneText.time(zone.expiresAtMillis()));
        System.err.println(
                serves
                        ? "only this machine has the files, and serves them until Ctrl-C"
                        : ZoneText.availability(zone) + renewal(zone));
        LinkText.invitation(zone)
                .or(() -> Optional.of(zone.anonymity())
                        .filter(it -> !it.isEmpty())
                        .map(it -> Character.toLowerCase(it.charAt(0)) + it.substring(1, it.length() - 1)))
                .ifPresent(System.err::println);
        LinkText.webWarning(zone).ifPresent(System.err::println);
        if (zone.knownState() == ZoneJson.State.LOCAL && zone.wantedCopies() > 0) {
            System.err.println(LinkText.MIRROR_HINT);
        }
        ZoneText.printWarnings(zone, System.err);
    }

    private String renewal(ZoneJson zone) {
        if (onDemand) {
            return zone.name() == null
                    ? "; no node runs here, so nothing renews or checks it"
                    : "; no node runs here, so nothing renews it (mesh service install)";
        }
        return zone.name() == null ? "" : "; the link is renewed while this node runs";
    }

    /** Also ends once a mirror has taken over, or the link has ended. */
    private void serve(String zoneId) {
        Polling polling = Polling.every(WATCH_MILLIS);
        ZoneJson zone;
        do {
            polling.pause();
            zone = client.send(ZoneApi.show(zoneId));
        } while (zone.knownState() == ZoneJson.State.LOCAL || zone.knownState() == ZoneJson.State.PLACING);
        System.err.println(ZoneText.availability(zone));
    }
}
