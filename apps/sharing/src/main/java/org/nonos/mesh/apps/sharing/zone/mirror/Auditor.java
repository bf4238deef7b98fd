package org.nonos.mesh.apps.sharing.zone.mirror;

import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneEvent;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.ZoneHead;

/**
 * Audits a zone's other mirrors, and recruits open ones where too few count. Only mirrors that the head names or that this node has
 * recruited count, so volunteers cannot suppress repair.
 */
public final class Auditor {
    private static final int MAX_REPLICAS = 48;
    private static final long RECRUIT_MILLIS = 6 * Intervals.HOUR;
    private static final RowFormat<Audits> FORMAT = new RowFormat<>(
            (audits, out) -> Fields.writeList(
                    out.u63(audits.recruitAtMillis()),
                    audits.replicas(),
                    it -> out.bytes32(it.node().key())
                            .i64(it.challenge())
                            .u63(it.auditAtMillis())
                            .u63(it.countsUntilMillis())),
            in -> new Audits(
                    in.u63(),
                    Fields.readList(
                            in,
                            RowFormat.MAX_LENGTH,
                            () -> new Replica(new NodeId(in.bytes32()), in.i64(), in.u63(), in.u63()))));

    private record Audits(long recruitAtMillis, List<Replica> replicas) {}

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final PackStore packs;
    private final RowTable<Audits> table;

    public Auditor(ZoneContext context, ZoneNetwork network, RowTable.Source tables, PackStore packs) {
        this.context = context;
        this.network = network;
        this.packs = packs;
        this.table = tables.open("audits", FORMAT);
    }

    /** For a version that is complete here. The first hour is left to the owner, who may still be placing copies. */
    void run(ZoneHead head) {
        Bytes32 zone = head.zone().hash();
        long now = context.nowMillis();
        Optional<Audits> stored = table.get(zone);
        Map<NodeId, Replica> replicas = new LinkedHashMap<>();
        stored.ifPresent(it -> it.replicas().forEach(replica -> replicas.put(replica.node(), replica)));
        head.mirrors().stream()
                .filter(node -> !node.equals(context.self()))
                .forEach(node -> replicas.computeIfAbsent(node, _ -> Replica.answering(node, Intervals.HOUR, context)));
        replicas.replaceAll((_, it) -> it.auditAtMillis() <= now ? audited(head, it) : it);
        long recruitAtMillis = stored.map(Audits::recruitAtMillis).orElse(now + Intervals.HOUR);
        if (now >= recruitAtMillis && copies(replicas.values()) < head.copies()) {
            recruitAtMillis = now + RECRUIT_MILLIS;
            for (NodeId node : network.ring().openMirrors(head.zone(), now)) {
                if (copies(replicas.values()) < head.copies()
                        && (!replicas.containsKey(node) || replicas.get(node).hasLapsed(now))
                        && recruit(head, node, ZoneRequest.Mode.UPLOAD)) {
                    replicas.put(node, audited(head, Replica.answering(node, 0, context)));
                }
            }
        }
        Audits next = new Audits(
                recruitAtMillis,
                replicas.values().stream()
                        .sorted(Comparator.comparing(
                                it -> !it.counts(now) && !head.mirrors().contains(it.node())))
                        .limit(MAX_REPLICAS)
                        .toList());
        if (!stored.equals(Optional.of(next))) {
            table.put(zone, next);
        }
    }

    /** Adds a copy for a day. */
    void relieve(ZoneHead head, List<NodeId> holders) {
        for (NodeId node : network.ring().openMirrors(head.zone(), context.nowMillis())) {
            if (holders.size() >= HeadSettings.MAX_COPIES
                    || (!holders.contains(node) && recruit(head, node, ZoneRequest.Mode.TEMPORARY))) {
                return;
            }
        }
    }

    private Replica audited(ZoneHead head, Replica replica) {
        MirrorClient client = new MirrorClient(
                context, network, Isolation.of("audit", head.zone().hash()), packs, head);
        return replica.after(client.audit(replica.node(), replica.challenge()), context);
    }

    private boolean recruit(ZoneHead head, NodeId node, ZoneRequest.Mode mode) {
        boolean recruited = !node.equals(context.self())
                && new MirrorClient(context, network, Isolation.PUBLIC, packs, head)
                                .keep(node, mode, new byte[0], (_, _) -> {})
                        == MirrorClient.Result.COMPLETE;
        if (recruited) {
            context.count(ZoneEvent.RECRUITED);
        }
        return recruited;
    }

    /** Those that count, this node's included. */
    public int copies(Bytes32 zone) {
        return copies(table.get(zone).map(Audits::replicas).orElse(List.of()));
    }

    private int copies(Collection<Replica> replicas) {
        return 1
                + (int) replicas.stream()
                        .filter(it -> it.counts(context.nowMillis()))
                        .count();
    }

    void forget(Bytes32 zone) {
        table.remove(zone);
    }
}
