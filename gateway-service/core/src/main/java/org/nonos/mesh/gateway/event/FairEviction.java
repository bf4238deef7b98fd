package org.nonos.mesh.gateway.event;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.event.FeedId.Topic;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.EstablishedNodes;

/**
 * Chooses the feed that loses its oldest batch when the operator events need room.
 *
 * <p>Anybody can sign events, so the issuer with the most loses first, and of its topics the largest. Strangers lose while they have more
 * than a quarter of the room. This node's own events lose only while they have more than half.
 */
final class FairEviction {
    private final NodeId self;
    private final long room;
    /** Among equals, the issuer that has been here for longest loses, so both maps keep their order. */
    private final Map<NodeId, Issuer> issuers = new LinkedHashMap<>();

    private long used;

    private static final class Issuer {
        final Map<String, Long> byTopic = new LinkedHashMap<>();
        long used;
    }

    /** @param room can be a number of bytes or of feeds */
    FairEviction(NodeId self, long room) {
        this.self = self;
        this.room = room;
    }

    /** Counts what a topic has gained, or with a negative amount what it has lost. */
    void count(Topic topic, long amount) {
        Issuer issuer = issuers.computeIfAbsent(topic.issuer(), _ -> new Issuer());
        issuer.byTopic.merge(topic.type(), amount, (before, more) -> before + more == 0 ? null : before + more);
        issuer.used += amount;
        used += amount;
        if (issuer.used == 0) {
            issuers.remove(topic.issuer());
        }
    }

    /** Returns the topic that must lose something, or nothing while there is room. */
    Optional<Topic> victim(EstablishedNodes established, Predicate<Topic> mayLose) {
        if (used <= room) {
            return Optional.empty();
        }
        Issuer own = issuers.get(self);
        Optional<Topic> ownVictim =
                own != null && 2 * own.used > room ? largestTopic(self, own, mayLose) : Optional.empty();
        if (ownVictim.isPresent()) {
            return ownVictim;
        }
        Map<Boolean, List<Map.Entry<NodeId, Issuer>>> others = issuers.entrySet().stream()
                .filter(it -> !it.getKey().equals(self))
                .collect(Collectors.partitioningBy(it -> established.contains(it.getKey())));
        List<Map.Entry<NodeId, Issuer>> strangers = others.getOrDefault(false, List.of());
        boolean overShare =
                4 * strangers.stream().mapToLong(it -> it.getValue().used).sum() > room;
        return others.getOrDefault(!overShare, List.of()).stream()
                .max(Comparator.<Map.Entry<NodeId, Issuer>>comparingLong(it -> it.getValue().used)
                        .thenComparingInt(it -> established.rankOf(it.getKey())))
                .flatMap(it -> largestTopic(it.getKey(), it.getValue(), mayLose));
    }

    private static Optional<Topic> largestTopic(NodeId node, Issuer issuer, Predicate<Topic> mayLose) {
        return issuer.byTopic.entrySet().stream()
                .filter(it -> mayLose.test(new Topic(node, it.getKey())))
                .max(Map.Entry.comparingByValue())
                .map(it -> new Topic(node, it.getKey()));
    }
}
