package org.nonos.mesh.discovery;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.discovery.ExchangeMessage.Item;
import org.nonos.mesh.discovery.ExchangeMessage.RecordRequest;
import org.nonos.mesh.discovery.ExchangeMessage.RecordVersion;
import org.nonos.mesh.discovery.ExchangeMessage.Records;
import org.nonos.mesh.discovery.ExchangeMessage.Summary;
import org.nonos.mesh.protocol.bound.NewestMap;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.identity.NodeId;

/** Makes the messages of the exchange out of the table; takes nothing in. */
final class RecordExchange {

    static final int SAMPLE_RECORDS = 16;

    /** With a greeting, less than a peer checks in one go. */
    static final int MAX_ANSWERED_RECORDS = 4 * ExchangeMessage.MAX_RECORDS;

    private static final long REQUEST_MILLIS = 1_000;
    private static final int MAX_OPEN_REQUESTS = 64;

    private final Map<RecordVersion, Long> requestedAtMillis = new NewestMap<>(MAX_OPEN_REQUESTS);
    private final RecordTable table;
    private final RandomGenerator random;

    RecordExchange(RecordTable table, RandomGenerator random) {
        this.table = table;
        this.random = random;
    }

    /** For a link that has just come up: our own record first, then some others, unless a large mesh knows the peer. */
    Records greeting(NodeRecord own, NodeId peer, long nowMillis) {
        List<Item> items = new ArrayList<>();
        items.add(new Item(own.encode(), List.of()));
        if (table.isLargeMesh() && holds(peer, nowMillis)) {
            return new Records(items);
        }
        // The peer dials these, and draws its first guards from them.
        Stream.concat(table.verified().isEmpty() ? publicPeers(nowMillis) : onePerNetwork(nowMillis), held(nowMillis))
                .distinct()
                .filter(node -> !node.id.equals(peer))
                .limit(SAMPLE_RECORDS)
                .forEach(node -> add(items, node));
        return new Records(items);
    }

    /** Among many laptops, a random sample may have nobody who can be dialled. */
    private Stream<KnownNode> publicPeers(long nowMillis) {
        List<KnownNode> peers = new ArrayList<>(table.all());
        peers.removeIf(node -> !node.isLinked()
                || !isHeld(node, nowMillis)
                || node.observed().stream().noneMatch(Endpoint::isPublic));
        return some(peers, SAMPLE_RECORDS / 2).stream();
    }

    private Stream<KnownNode> onePerNetwork(long nowMillis) {
        return table.verified().drawOnePerNetwork(node -> holds(node, nowMillis), random).stream()
                .map(table::get);
    }

    /** Asks for verified nodes whose records a flood has kept out, as long as they take at most half of the table. */
    Optional<RecordRequest> missingVerified(@Nullable NodeId self) {
        if (2 * table.verified().networks().size() > table.size()) {
            return Optional.empty();
        }
        List<NodeId> missing =
                table.verified().drawOnePerNetwork(node -> table.get(node) == null && !node.equals(self), random);
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(new RecordRequest(some(missing, ExchangeMessage.MAX_REQUESTED)));
    }

    boolean holds(NodeId id, long nowMillis) {
        KnownNode node = table.get(id);
        return node != null && isHeld(node, nowMillis);
    }

    /** What we hold, newest known sequence each; a random part of it when it is too much for one message. */
    Summary summary(long nowMillis) {
        List<KnownNode> all =
                held(nowMillis).limit(ExchangeMessage.MAX_SUMMARY + 1).toList();
        boolean complete = !table.isFull() && all.size() <= ExchangeMessage.MAX_SUMMARY;

        return new Summary(
                complete,
                all.stream()
                        .limit(ExchangeMessage.MAX_SUMMARY)
                        .map(node -> new RecordVersion(node.id, node.recordSequence()))
                        .toList());
    }

    /** What a peer's summary lacks, and what we lack. */
    List<ExchangeMessage> answer(Summary theirs, NodeId peer, @Nullable NodeId self, long nowMillis) {
        Set<KnownNode> offered = new LinkedHashSet<>(theirs.complete() ? table.all() : List.of());
        List<NodeId> lacking = new ArrayList<>();
        boolean hasRoom = !table.isFull(KnownNode.bucketOf(peer));
        for (RecordVersion line : theirs.lines()) {
            KnownNode ours = table.get(line.node());
            if (ours != null && ours.recordSequence() > line.sequence()) {
                offered.add(ours);
            } else {
                offered.remove(ours);
            }
            boolean lack = ours == null ? hasRoom : ours.recordSequence() < line.sequence();
            if (lack && !line.node().equals(self) && (theirs.lines().size() > 1 || mayRequest(line, nowMillis))) {
                lacking.add(line.node());
            }
        }
        offered.removeIf(node -> node.id.equals(peer) || !isHeld(node, nowMillis));
        List<Item> items = new ArrayList<>();
        Stream<KnownNode> first = offered.size() > MAX_ANSWERED_RECORDS
                ? onePerNetwork(nowMillis).filter(offered::contains)
                : Stream.of();
        Stream.concat(first, some(new ArrayList<>(offered), MAX_ANSWERED_RECORDS).stream())
                .distinct()
                .limit(MAX_ANSWERED_RECORDS)
                .forEach(node -> add(items, node));
        List<ExchangeMessage> answers = new ArrayList<>(messages(items));
        if (!lacking.isEmpty()) {
            answers.add(new RecordRequest(some(lacking, ExchangeMessage.MAX_REQUESTED)));
        }
        return answers;
    }

    /**
     * The records that were asked for, as far as we hold them, in as many messages as they need. Who asks for its own learns
     * how far it had come, so its age does not matter.
     */
    List<Records> answer(RecordRequest request, NodeId peer, @Nullable NodeRecord own, long nowMillis) {
        List<Item> items = new ArrayList<>();
        for (NodeId id : request.nodes()) {
            KnownNode node = table.get(id);
            if (own != null && own.nodeId().equals(id)) {
                items.add(new Item(own.encode(), List.of()));
            } else if (node != null && (isHeld(node, nowMillis) || id.equals(peer))) {
                add(items, node);
            }
        }
        return messages(items);
    }

    /** Not while another peer's answer may be on its way. */
    private boolean mayRequest(RecordVersion news, long nowMillis) {
        Long last = requestedAtMillis.get(news);
        if (last != null && Math.abs(nowMillis - last) < REQUEST_MILLIS) {
            return false;
        }
        requestedAtMillis.put(news, nowMillis);
        return true;
    }

    private static List<Records> messages(List<Item> items) {
        List<Records> messages = new ArrayList<>();
        for (int from = 0; from < items.size(); from += ExchangeMessage.MAX_RECORDS) {
            messages.add(new Records(items.subList(from, Math.min(items.size(), from + ExchangeMessage.MAX_RECORDS))));
        }
        return messages;
    }

    /** A large mesh has much news, and a peer hears each from several sides: it is named there, and sent on request. */
    ExchangeMessage news(KnownNode node) {
        if (table.isLargeMesh()) {
            return new Summary(false, List.of(new RecordVersion(node.id, node.recordSequence())));
        }
        List<Item> items = new ArrayList<>();
        add(items, node);
        return new Records(items);
    }

    /** Drawn at random, so that records which change all the time keep no others waiting. */
    private <T> List<T> some(List<T> all, int count) {
        Collections.shuffle(all, random);
        return List.copyOf(all.subList(0, Math.min(count, all.size())));
    }

    /** In random order. */
    private Stream<KnownNode> held(long nowMillis) {
        return table.shuffled(random).filter(node -> isHeld(node, nowMillis));
    }

    /** Records whose time is over are of no use to others. */
    private static boolean isHeld(KnownNode node, long nowMillis) {
        NodeRecord record = node.record();
        return record != null
                && !node.isWithheld()
                && record.stamp().check(nowMillis).isOk();
    }

    private static void add(List<Item> items, KnownNode node) {
        NodeRecord record = node.record();
        if (record != null) {
            items.add(new Item(record.encode(), node.observed()));
        }
    }
}
