package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.WebConsent;
import org.nonos.mesh.zone.ZoneHead;

/** Serves a stored zone to browsers if the operator allows it for the ticket and the owner has asked. Each chunk is decided anew. */
public final class WebMirror implements WebContent {
    private static final RowFormat<Boolean> PRESENT = new RowFormat<>((_, _) -> {}, _ -> true);

    private final ZoneContext context;
    private final MirrorStore store;
    private final WebBudgets budgets;
    private final RowTable<Boolean> consents;
    private volatile Optional<WebAddress> address = Optional.empty();
    private long saveAtMillis;

    public WebMirror(ZoneContext context, RowTable.Source keys, RowTable.Source records, MirrorStore store) {
        this.context = context;
        this.store = store;
        this.budgets = new WebBudgets(context, keys, store.grants());
        this.consents = records.open("web-zones", PRESENT);
        this.saveAtMillis = context.steadyMillis() + Intervals.MINUTE;
    }

    /** Until this is called, the node offers nothing to browsers. */
    public void offerAt(WebAddress publicAddress) {
        address = Optional.of(publicAddress);
    }

    public WebAddress requireAddress() {
        return address.orElseThrow(
                () -> ZoneFailure.conflict(
                        ErrorCodes.NEEDS_SETTING,
                        "This node has no public https address; set mesh.gateway.web.url and mesh.gateway.web.contact, behind a proxy as in docs/web.md."));
    }

    public WebBudgets budgets() {
        return budgets;
    }

    /** @param monthlyBytes 0 takes the ticket's zones off the web */
    public void allow(Grant grant, long monthlyBytes) {
        if (monthlyBytes > 0) {
            requireAddress();
            if (grant.kind() != Grant.Kind.TICKET || grant.quotaBytes() == 0) {
                throw ZoneFailure.conflict(
                        ErrorCodes.NOT_APPLICABLE,
                        "Only zones of a valid ticket are served to browsers; mesh mirror invite --web makes one.");
            }
        }
        budgets.set(grant.id(), monthlyBytes);
    }

    ZoneReply offerFor(Bytes32 grant) {
        return address.filter(_ -> budgets.of(grant).isPresent())
                .<ZoneReply>map(ZoneReply.Web::new)
                .orElse(ZoneReply.Refusal.NO_CONSENT);
    }

    ZoneReply accept(WebConsent consent) {
        Bytes32 hash = consent.zone().hash();
        Optional<MirroredZone> zone = store.find(hash);
        if (zone.isEmpty()) {
            consents.remove(hash);
            return ZoneReply.Refusal.NOT_HELD;
        }
        if (!consent.verifies(context.self(), zone.get().highest())) {
            return ZoneReply.Refusal.INVALID;
        }
        if (!consent.given()) {
            consents.remove(hash);
            return new ZoneReply.Done();
        }
        if (!zone.get().isActive()) {
            return ZoneReply.Refusal.NOT_HELD;
        }
        ZoneReply offer = offerFor(zone.get().grant());
        if (offer instanceof ZoneReply.Web) {
            consents.put(hash, true);
        }
        return offer;
    }

    @Override
    public Answer head(Bytes32 zone) {
        return serve(zone, head -> new Served(head.encode()));
    }

    @Override
    public Answer chunk(Bytes32 zone, ChunkId id) {
        return serve(
                zone,
                head -> store.serve(new ZoneRequest.GetChunk(head.zone(), id))
                                instanceof ZoneReply.Chunk(PackChunk chunk)
                        ? new Served(chunk.bytes())
                        : Refusal.NOT_HELD);
    }

    private Answer serve(Bytes32 hash, Function<ZoneHead, Answer> read) {
        Optional<MirroredZone> zone = consents.keys().contains(hash) ? store.find(hash) : Optional.empty();
        Optional<WebBudgets.Budget> budget = zone.map(MirroredZone::grant).flatMap(budgets::of);
        if (budget.isEmpty()) {
            return Refusal.UNKNOWN;
        }
        Optional<ZoneHead> newer = store.newerHead(hash);
        if (newer.isPresent()) {
            return newer.get().isWithdrawn() ? Refusal.WITHDRAWN : Refusal.SUPERSEDED;
        }
        return zone.flatMap(MirroredZone::head)
                .map(head -> {
                    if (!head.isLive(context.nowMillis())) {
                        return head.isWithdrawn() ? Refusal.WITHDRAWN : Refusal.EXPIRED;
                    }
                    return budget.get().isSpent() ? Refusal.BUDGET_SPENT : read.apply(head);
                })
                .orElse(Refusal.NOT_HELD);
    }

    @Override
    public void charge(Bytes32 zone, int sentBytes) {
        store.find(zone).ifPresent(it -> budgets.charge(it.grant(), sentBytes));
    }

    /** From one thread. A crash loses the traffic of at most a minute. */
    public void tick() {
        if (context.steadyMillis() >= saveAtMillis) {
            saveAtMillis = context.steadyMillis() + Intervals.MINUTE;
            save();
        }
    }

    /** Writes the traffic down, and forgets the consent of zones that are gone. */
    public void save() {
        try {
            consents.keys().stream()
                    .filter(zone -> !store.zones().contains(zone))
                    .toList()
                    .forEach(consents::remove);
            budgets.save();
        } catch (ZoneFailure diskFailed) {
            context.count(ZoneEvent.STORAGE_FAILED);
        }
    }
}
