package org.nonos.mesh.gateway.zone.owner;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.zone.message.ZoneRequest;
import org.nonos.mesh.gateway.zone.mirror.QuotaLedger;
import org.nonos.mesh.gateway.zone.remote.MirrorClient;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.ZoneHead;

/** One round of asking mirrors to store a version. The owner uploads to two; the others fetch from those. */
final class Placement {
    static final int UPLOADS = 2;

    /** Each costs a timeout. */
    private static final int MAX_UNREACHABLE_OPEN = 4;

    private static final int MAX_PROBED = 16;

    private static final String ABSENT = "cannot be reached; this node tries again while it runs";

    final Set<NodeId> holders;
    final List<String> warnings = new ArrayList<>();

    private final MirrorClient client;
    private final TicketTable tickets;
    private final Optional<EarlyUpload> early;
    private final Map<NodeId, MirrorClient.Result> uploaded = new HashMap<>();
    private final Set<NodeId> fetching = new LinkedHashSet<>();
    private final Set<NodeId> absentFriends = new LinkedHashSet<>();
    private final boolean isRepairedByMirrors;
    private int unreachableOpen;

    /** @param holders that have the version already; they replace lost open mirrors themselves */
    Placement(MirrorClient client, TicketTable tickets, Collection<NodeId> holders, Optional<EarlyUpload> early) {
        this.client = client;
        this.tickets = tickets;
        this.early = early;
        this.holders = new LinkedHashSet<>(holders);
        this.isRepairedByMirrors = holders.stream().anyMatch(client.head().mirrors()::contains);
    }

    /** @param excluded have failed an audit */
    void run(Collection<NodeId> excluded, MirrorClient.Progress progress) {
        ZoneHead head = client.head();
        int wanted = Math.min(head.copies(), HeadSettings.MAX_MIRRORS);
        boolean asksOpen = !isRepairedByMirrors
                && head.packs().stream()
                                .mapToInt(pack ->
                                        client.packs().storedChunks(head.zone().hash(), pack))
                                .sum()
                        <= QuotaLedger.MAX_OPEN_CHUNKS;
        int placed = 0;
        Deque<NodeId> candidates = new ArrayDeque<>(tickets.candidates(head.zone(), head.mirrors()));
        candidates.removeAll(excluded);
        if (holders.isEmpty()) {
            List<NodeId> friends = candidates.stream()
                    .filter(tickets::isInvitedBy)
                    .limit(Math.min(wanted, UPLOADS))
                    .toList();
            uploaded.putAll(new ParallelUploads(client.context().executor(), progress)
                    .run(friends, (node, own) -> keep(node, ZoneRequest.Mode.UPLOAD, own)));
        }
        while (placed < wanted && !candidates.isEmpty()) {
            NodeId node = candidates.remove();
            int unreachableBefore = unreachableOpen;
            boolean usable = tickets.isInvitedBy(node) || (asksOpen && unreachableOpen < MAX_UNREACHABLE_OPEN);
            if (usable && (holders.contains(node) || ask(node, progress))) {
                placed++;
            } else if (unreachableBefore == 0 && unreachableOpen == 1) {
                // Where one is offline, more are. Those come last, so that they share one timeout.
                List<NodeId> silent =
                        client.silentAmong(candidates.stream().limit(MAX_PROBED).toList());
                candidates.removeAll(silent);
                candidates.addAll(silent);
            }
        }
    }

    private MirrorClient.Result keep(NodeId node, ZoneRequest.Mode mode, MirrorClient.Progress progress) {
        early.ifPresent(it -> it.complete(node, client.head()));
        MirrorClient.Result result = client.keep(node, mode, tickets.secretFor(node), progress);
        // The owner leaves on the strength of this answer, so it is checked.
        boolean unproven = result == MirrorClient.Result.COMPLETE
                && client.audit(node, client.context().random().nextLong()) != MirrorClient.Verdict.PASSED;
        return unproven ? MirrorClient.Result.UNREACHABLE : result;
    }

    private boolean ask(NodeId node, MirrorClient.Progress progress) {
        ZoneRequest.Mode mode = holders.size() < UPLOADS ? ZoneRequest.Mode.UPLOAD : ZoneRequest.Mode.FETCH;
        switch (Objects.requireNonNullElseGet(uploaded.get(node), () -> keep(node, mode, progress))) {
            case COMPLETE -> holders.add(node);
            case FETCHING -> fetching.add(node);
            case FULL -> warn(node, "is full; withdraw something, or ask its operator for a larger quota");
            case REFUSED -> warn(node, "refuses this zone; its ticket may be revoked");
            case UNREACHABLE -> {
                warn(node, ABSENT);
                if (tickets.isInvitedBy(node)) {
                    absentFriends.add(node);
                } else {
                    unreachableOpen++;
                }
            }
        }
        return holders.contains(node) || fetching.contains(node);
    }

    private void warn(NodeId node, String clause) {
        if (tickets.isInvitedBy(node)) {
            warnings.add(sentence(node, clause));
        }
    }

    private static String sentence(NodeId node, String clause) {
        return "The mirror " + node.shortName() + " " + clause + ".";
    }

    static List<String> warningsOf(List<NodeId> absent) {
        return absent.stream().map(it -> sentence(it, ABSENT)).toList();
    }

    /** The invited mirrors that did not answer. */
    List<NodeId> absent() {
        return List.copyOf(absentFriends);
    }

    boolean awaitsFetches() {
        return !fetching.isEmpty();
    }

    /** Whether another round should follow soon. */
    boolean isUnfinished() {
        return !fetching.isEmpty() || !absentFriends.isEmpty();
    }

    /** The mirrors for the head to name. Volunteers are left out, since being named would make them count. */
    List<NodeId> named() {
        ZoneHead head = client.head();
        List<NodeId> candidates = tickets.candidates(head.zone(), head.mirrors());
        Stream<NodeId> accepted = candidates.stream()
                .filter(node -> holders.contains(node) || fetching.contains(node) || absentFriends.contains(node));
        return (isRepairedByMirrors
                        ? Stream.concat(accepted.filter(tickets::isInvitedBy), head.mirrors().stream())
                        : accepted)
                .distinct()
                .limit(HeadSettings.MAX_MIRRORS)
                .toList();
    }
}
