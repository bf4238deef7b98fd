package org.nonos.mesh.gateway.event;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.EstablishedNodes;

/**
 * The operator events that this node has sent or heard. Anybody can sign one, so the issuer with most gives way first, and
 * none of this node's own gives way to another's. Established issuers have three quarters of the room for themselves. One thread at a time.
 */
public final class OperatorEventTable {
    static final int MAX_PER_ISSUER = 16;
    /** Each has at most 5.4 kB. */
    static final int MAX_EVENTS = 512;

    static final long LIFE_MILLIS = 7 * 86_400_000L;
    /** As much as the clocks of two linked nodes may differ. */
    static final long MAX_AHEAD_MILLIS = 3_600_000;

    private final NodeId self;
    /** The oldest of each issuer first, by its own clock: an event that is played again displaces no newer one. */
    private final Map<NodeId, List<KeptEvent>> byIssuer = new HashMap<>();

    private long arrivals;
    private EstablishedNodes established = EstablishedNodes.NONE;

    /** @param arrival rises with each event that this table takes */
    public record KeptEvent(long arrival, long heardAtMillis, OperatorEvent event) {}

    public OperatorEventTable(NodeId self) {
        this.self = self;
    }

    void reserveFor(EstablishedNodes next) {
        established = next;
    }

    int rankOf(NodeId issuer) {
        return established.rankOf(issuer);
    }

    /** @param event verified; ignored if it is here already, too old, or of the future */
    public void add(OperatorEvent event, long wallMillis) {
        if (hasEnded(event, wallMillis) || event.atMillis() > wallMillis + MAX_AHEAD_MILLIS) {
            return;
        }
        expire(wallMillis);
        List<KeptEvent> ofIssuer = byIssuer.computeIfAbsent(event.issuer(), _ -> new ArrayList<>());
        if (ofIssuer.stream().anyMatch(kept -> Arrays.equals(kept.event().signature(), event.signature()))) {
            return;
        }
        ofIssuer.add(new KeptEvent(++arrivals, wallMillis, event));
        ofIssuer.sort(Comparator.comparingLong(kept -> kept.event().atMillis()));
        if (ofIssuer.size() > MAX_PER_ISSUER) {
            ofIssuer.removeFirst();
        } else if (byIssuer.values().stream().mapToInt(List::size).sum() > MAX_EVENTS) {
            ofBusiestOther().removeFirst();
        }
    }

    private List<KeptEvent> ofBusiestOther() {
        List<List<KeptEvent>> strangers = ofOthers(false);
        boolean overShare = 4 * strangers.stream().mapToInt(List::size).sum() > MAX_EVENTS;
        return Collections.max(
                overShare ? strangers : ofOthers(true),
                Comparator.<List<KeptEvent>>comparingInt(List::size)
                        .thenComparingInt(
                                events -> rankOf(events.getFirst().event().issuer()))
                        .thenComparingLong(events -> -events.getFirst().arrival()));
    }

    private List<List<KeptEvent>> ofOthers(boolean areEstablished) {
        return byIssuer.entrySet().stream()
                .filter(it -> !it.getKey().equals(self) && established.contains(it.getKey()) == areEstablished)
                .map(Map.Entry::getValue)
                .toList();
    }

    /** In the order of arrival, which no issuer can choose. */
    public List<KeptEvent> newestFirst(long wallMillis) {
        expire(wallMillis);
        return byIssuer.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(KeptEvent::arrival).reversed())
                .toList();
    }

    private void expire(long wallMillis) {
        byIssuer.values().forEach(events -> events.removeIf(kept -> hasEnded(kept.event(), wallMillis)));
        byIssuer.values().removeIf(List::isEmpty);
    }

    private static boolean hasEnded(OperatorEvent event, long wallMillis) {
        return event.atMillis() < wallMillis - LIFE_MILLIS;
    }
}
