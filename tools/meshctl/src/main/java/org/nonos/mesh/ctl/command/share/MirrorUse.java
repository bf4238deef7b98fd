package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.peer.LinkJson;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.MirrorJson;
import org.nonos.mesh.admin.zone.ZoneApi;
import org.nonos.mesh.admin.zone.ZoneJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.run.FolderSettings;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.ctl.view.ZoneText;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.zone.Ticket;

/** {@code mesh mirror use}, which may be the first command on a machine. */
record MirrorUse(NodeOptions node, Ticket ticket) {

    /** Without any progress. */
    private static final Duration COPY_TIMEOUT = Duration.ofMinutes(3);

    int run() throws IOException {
        OwnNode own = node.own();
        if (ticket.contact().isPresent() && !own.remote() && !own.exists()) {
            FolderSettings.of(own.data()).chooseRealm(ticket.contact().get().realmTag());
        }
        return node.withNode(running -> {
            if (!ticket.contact().map(it -> Reach.of(it.endpoints())).equals(Optional.of(Reach.INTERNET))) {
                running.awaitPeers();
            }
            try (NodeClient client = node.connect()) {
                List<ZoneJson> earlier =
                        running.isOnDemand() ? client.list(ZoneApi.list()).toList() : List.of();
                if (use(client)) {
                    earlier.stream().filter(it -> it.wantedCopies() > 0).forEach(it -> awaitCopy(client, it));
                }
            }
            return ExitCode.OK;
        });
    }

    private boolean use(NodeClient client) {
        Answer<MirrorJson> answer = client.exchange(MirrorApi.use(ticket.secretText()));
        MirrorJson mirror = answer.value();
        if (!mirror.reached() && mirror.address() != null) {
            LinkJson link = client.send(PeerApi.link(mirror.node()));
            RealmText.refuseIfLockedOut(link);
            throw new CtlFailure(
                    ExitCode.TRY_LATER,
                    "The mirror at " + mirror.address() + " cannot be used now. "
                            + link.sentence()
                            + " Ask its operator whether it runs and that port is open; the ticket is kept.");
        }
        node.show(
                System.out,
                answer,
                _ -> System.out.println(
                        "using the mirror " + mirror.node()
                                + (mirror.reached()
                                        ? ": " + Sizes.bytes(mirror.usedBytes()) + " of "
                                                + Sizes.bytes(mirror.quotaBytes()) + " taken"
                                        : ", which does not answer now; this ticket has no address, so ask for a new one, or join its mesh (mesh join)")));
        return mirror.reached();
    }

    /** The node copies earlier zones by itself, but it stops with this command. */
    private void awaitCopy(NodeClient client, ZoneJson before) {
        ZoneJson zone = before;
        Polling polling = new Polling();
        try (ProgressBar bar = ProgressBar.logging(node.showsBars(), "mirroring")) {
            while (isPending(zone, before) && polling.pauseWithin(COPY_TIMEOUT)) {
                long sentBytes = zone.sentBytes();
                zone = client.send(ZoneApi.show(before.zoneId()));
                if (zone.totalBytes() > 0 && zone.sentBytes() != sentBytes) {
                    bar.expect(zone.totalBytes());
                    bar.accept(zone.sentBytes());
                    polling = Polling.every(200);
                }
            }
        }
        if (!zone.equals(before)) {
            System.err.println(ZoneText.title(zone) + ": " + ZoneText.availability(zone)
                    + (zone.link().equals(before.link()) ? "" : "; mesh zone list has its link with this mirror"));
            ZoneText.printWarnings(zone, System.err);
        }
    }

    private static boolean isPending(ZoneJson zone, ZoneJson before) {
        return switch (zone.knownState()) {
            case PLACING -> true;
            case EXPIRED, WITHDRAWN -> false;
            default -> zone.checkedAtMillis() == before.checkedAtMillis();
        };
    }
}
