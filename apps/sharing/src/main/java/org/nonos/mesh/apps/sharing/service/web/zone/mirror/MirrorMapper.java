package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import java.util.Locale;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.GrantJson;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.admin.zone.MirrorJson;
import org.nonos.mesh.admin.zone.MirroredZoneJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.mirror.MirroredZone;
import org.nonos.mesh.apps.sharing.zone.mirror.QuotaLedger;
import org.nonos.mesh.apps.sharing.zone.mirror.WebBudgets;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.apps.sharing.zone.owner.TicketTable;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Grants, mirrors and mirrored zones as JSON, and from what is typed. */
final class MirrorMapper {
    private static final int ID_CHARS = 16;

    private MirrorMapper() {}

    static String idOf(Bytes32 grant) {
        return grant.equals(Grant.OPEN_ID) ? MirrorApi.OPEN : grant.hex().substring(0, ID_CHARS);
    }

    static Grant grant(MirrorService mirror, String id) {
        return mirror.grants().stream()
                .map(MirrorService.GrantView::grant)
                .filter(it -> idOf(it.id()).equals(Params.word(id)))
                .findFirst()
                .orElseThrow(() -> CallFailure.notFound(
                        ErrorCodes.NOT_FOUND,
                        "This node has given no such ticket or quota; mesh mirror list shows their ids."));
    }

    static long quota(long bytes) {
        if (bytes < 1) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "A quota must be a number of bytes above 0.");
        }
        return bytes;
    }

    static long traffic(long bytes) {
        if (bytes < 0) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "A traffic budget must be a number of bytes, or 0 for none.");
        }
        return bytes;
    }

    static GrantJson of(MirrorService.GrantView view) {
        Grant grant = view.grant();
        Optional<WebBudgets.Budget> web = view.web();
        QuotaLedger.Usage usage = view.usage();
        return new GrantJson(
                idOf(grant.id()),
                grant.kind().name().toLowerCase(Locale.ROOT),
                grant.note(),
                grant.quotaBytes(),
                usage.bytes(),
                usage.zones(),
                web.map(WebBudgets.Budget::monthlyBytes).orElse(0L),
                web.map(WebBudgets.Budget::sentBytes).orElse(0L),
                view.suspended());
    }

    static MirrorJson of(TicketTable.HeldTicket held) {
        return new MirrorJson(
                held.ticket().mirror().onionAddress().text(),
                held.quota().isPresent(),
                held.quota().map(ZoneReply.Quota::quotaBytes).orElse(0L),
                held.quota().map(ZoneReply.Quota::usedBytes).orElse(0L),
                held.ticket().contact().map(Contact::addresses).orElse(null));
    }

    static MirroredZoneJson of(MirrorService.ZoneView view) {
        MirroredZone zone = view.zone();
        return new MirroredZoneJson(
                ZoneCalls.idOf(view.hash()),
                idOf(zone.grant()),
                zone.highest().version().toString(),
                view.missingBytes() == 0 && zone.pending().isEmpty() ? "complete" : "fetching",
                Math.min(zone.highest().expiresAtMillis(), zone.untilMillis()),
                zone.bytes(),
                view.missingBytes(),
                view.copies(),
                view.failure().orElse(null));
    }
}
