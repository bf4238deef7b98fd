package org.nonos.mesh.gateway.event;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.event.BatchRows.Entry;
import org.nonos.mesh.gateway.event.EventMessage.Span;
import org.nonos.mesh.gateway.event.FeedId.Topic;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.topology.EstablishedNodes;

/** Tracks the operator events that this node keeps. Their content stays on the disk, and this table has only the index. */
public final class BatchTable {
    /** A row says how far a feed has been evicted and delivered. */
    private static final String FEEDS = "feeds";

    private static final int MAX_SPENT_FEEDS = 2 * EventLimits.MAX_FEEDS;

    /** Holds the last journal id of each listed batch, newest first, and the number of all operator events. */
    public record Listing(List<Long> lastIds, int total) {}

    private final NodeId self;
    private final EventLimits limits;
    private final Journal journal;
    private final NavigableMap<Long, Entry> byId = new TreeMap<>();
    private final NavigableSet<Entry> byAge =
            new TreeSet<>(Comparator.comparingLong(this::dateOf).thenComparingLong(Entry::lastId));
    private final Map<Topic, NavigableMap<Long, Feed>> feedsByRun = new LinkedHashMap<>();
    /** These feeds have no batches left. They are remembered so that no peer can bring their events again. */
    private final SequencedMap<FeedId, Feed> spent = new LinkedHashMap<>();

    private final Set<Feed> unsaved = new HashSet<>();
    private final LostBatches lost;
    private final FairEviction bytes;
    private final FairEviction feeds;
    private EstablishedNodes established = EstablishedNodes.NONE;
    private long undeliveredBytes;
    private int events;
    private long highestOwnRun;

    BatchTable(NodeId self, EventLimits limits, Journal journal, Rows rows) {
        this.self = self;
        this.limits = limits;
        this.journal = journal;
        this.lost = new LostBatches(rows);
        this.bytes = new FairEviction(self, limits.operatorBytes());
        this.feeds = new FairEviction(self, EventLimits.MAX_FEEDS);
        rows.after(FEEDS, new byte[0], Integer.MAX_VALUE).stream()
                .map(Feed::ofRow)
                .sorted(Comparator.comparingLong(feed -> feed.id.run()))
                .forEach(feed -> spent.put(feed.id, feed));
        spent.keySet().forEach(this::noteRun);
        rows.after(BatchRows.INDEX, new byte[0], Integer.MAX_VALUE).forEach(row -> index(Entry.ofRow(row)));
    }

    private void noteRun(FeedId feed) {
        if (feed.issuer().equals(self)) {
            highestOwnRun = Math.max(highestOwnRun, feed.run());
        }
    }

    /** Returns the highest run among this node's own feeds, including those that peers have brought back after a restore. */
    long highestOwnRun() {
        return highestOwnRun;
    }

    private long dateOf(Entry entry) {
        return journal.clock().dateOf(entry.lastId(), entry.bornAtMillis());
    }

    /** Returns the time since the batch entered the mesh. */
    long ageMillis(Entry entry) {
        return journal.clock().ageMillis(entry.lastId(), entry.bornAtMillis());
    }

    /** Sorts the batches anew, after the journal's clock has changed their dates. */
    void redate() {
        byAge.clear();
        byAge.addAll(byId.values());
    }

    void reserveFor(EstablishedNodes nodes) {
        established = nodes;
    }

    boolean isEstablished(NodeId issuer) {
        return established.contains(issuer);
    }

    /** Returns an empty feed if nothing is known of that id. */
    Feed feed(FeedId id) {
        Feed feed = feedsByRun
                .getOrDefault(id.topic(), Collections.emptyNavigableMap())
                .get(id.run());
        return feed != null ? feed : spent.getOrDefault(id, new Feed(id));
    }

    /** Returns what this node can offer of each feed. */
    List<Span> spans() {
        return liveFeeds()
                .filter(feed -> feed.id.run() != FeedId.LOCAL_RUN)
                .map(feed -> new Span(feed.id, feed.batches.firstKey(), feed.batches.lastKey()))
                .toList();
    }

    /** Returns the newest feeds of which this node has evicted every batch. */
    List<Span> gone() {
        return spent.reversed().values().stream()
                .filter(feed -> feed.id.run() != FeedId.LOCAL_RUN && feed.evictedUpTo > 0)
                .limit(EventMessage.MAX_SPANS)
                .map(feed -> new Span(feed.id, 1, feed.evictedUpTo))
                .toList();
    }

    /** Stores a batch that this node lacks, and evicts others if there is no room. */
    void add(EventBatch.Verified batch, long ageMillis, long wallMillis, List<Write> writes) {
        Entry entry = lost.take(batch, writes).orElseGet(() -> newEntry(batch, ageMillis, wallMillis));
        index(entry);
        writes.addAll(BatchRows.put(entry, batch, wallMillis));
        makeRoom(feeds, writes);
        makeRoom(bytes, writes);
    }

    private Entry newEntry(EventBatch.Verified batch, long ageMillis, long wallMillis) {
        int count = batch.batch().events().size();
        // A peer can claim any age, so even the oldest batch stays long enough for readers to get it.
        long bornAtMillis = wallMillis - Math.min(ageMillis, limits.retentionMillis() / 7 * 6);
        Entry entry = Entry.of(journal.nextIds(count), batch, bornAtMillis);
        if (entry.number() > feed(entry.feed()).highest() + 1) {
            journal.lost(Journal.subjectOfTopic(entry.feed().topic().type()), entry.lastId() - count + 1);
        }
        return entry;
    }

    /**
     * Makes the index fit the batches that a damaged store still has, and writes again what is known only from memory. A lost batch does
     * not count as evicted, so it is fetched again.
     *
     * @param committedId is an id up to which all batches have been committed
     */
    void repair(Rows rows, long committedId, List<Write> writes) {
        NavigableMap<Long, Entry> missing = new TreeMap<>(byId.headMap(committedId, true));
        List<Entry> unlisted = new ArrayList<>();
        Journal.forEachRow(rows, BatchRows.CONTENT, row -> {
            long id = Journal.idOf(row.key());
            if (missing.remove(id) == null && id <= committedId) {
                unlisted.add(Entry.ofContent(row));
            }
        });
        for (Entry entry : missing.values()) {
            remove(feed(entry.feed()), entry, writes);
            lost.add(entry, writes);
        }
        for (Entry entry : unlisted) {
            if (feed(entry.feed())
                    .lacking(new Span(entry.feed(), entry.number(), entry.number()))
                    .isPresent()) {
                index(entry);
            } else {
                writes.addAll(BatchRows.delete(entry));
            }
        }
        byId.values().forEach(entry -> writes.add(entry.rowIn(BatchRows.INDEX)));
        Stream.concat(liveFeeds(), spent.values().stream())
                .forEach(feed -> writes.add(Write.put(FEEDS, feed.id.key(), feed.row())));
    }

    /** Returns whether some feed lacks a batch before its last one that it has not evicted. */
    boolean hasHoles() {
        return liveFeeds().anyMatch(feed -> feed.batches.size() < feed.highest() - feed.evictedUpTo);
    }

    private Stream<Feed> liveFeeds() {
        return feedsByRun.values().stream().flatMap(runs -> runs.values().stream());
    }

    private void index(Entry entry) {
        Feed feed = feed(entry.feed());
        if (feed.batches.isEmpty()) {
            noteRun(feed.id);
            spent.remove(feed.id);
            feedsByRun.computeIfAbsent(feed.id.topic(), _ -> new TreeMap<>()).put(feed.id.run(), feed);
            feeds.count(feed.id.topic(), 1);
        }
        feed.batches.put(entry.number(), entry);
        byId.put(entry.lastId(), entry);
        byAge.add(entry);
        count(feed, entry, 1);
    }

    private void count(Feed feed, Entry entry, int sign) {
        bytes.count(feed.id.topic(), (long) sign * entry.bytes());
        events += sign * entry.count();
        if (isUndelivered(feed, entry)) {
            undeliveredBytes += (long) sign * entry.bytes();
        }
    }

    private boolean isUndelivered(Feed feed, Entry entry) {
        return feed.id.issuer().equals(self)
                && feed.id.run() != FeedId.LOCAL_RUN
                && entry.number() > feed.deliveredUpTo;
    }

    private void makeRoom(FairEviction share, List<Write> writes) {
        Predicate<Topic> mayLose =
                topic -> !isUndelivered(oldestFeed(topic), oldestFeed(topic).oldest());
        for (Optional<Topic> topic = share.victim(established, mayLose);
                topic.isPresent();
                topic = share.victim(established, mayLose)) {
            evictOldest(oldestFeed(topic.get()), writes);
        }
    }

    private Feed oldestFeed(Topic topic) {
        return Objects.requireNonNull(feedsByRun.get(topic)).firstEntry().getValue();
    }

    /** Evicts the batches whose time is over, and returns how many of their events were this node's own and had reached no peer. */
    int expire(List<Write> writes) {
        int undelivered = 0;
        while (!byAge.isEmpty() && ageMillis(byAge.first()) > limits.retentionMillis()) {
            Feed feed = feed(byAge.first().feed());
            undelivered += isUndelivered(feed, feed.oldest()) ? feed.oldest().count() : 0;
            evictOldest(feed, writes);
        }
        return undelivered;
    }

    private void evictOldest(Feed feed, List<Write> writes) {
        Entry entry = feed.oldest();
        journal.lost(Journal.subjectOfTopic(feed.id.topic().type()), entry.lastId());
        feed.evictedUpTo = entry.number();
        remove(feed, entry, writes);
    }

    private void remove(Feed feed, Entry entry, List<Write> writes) {
        feed.batches.remove(entry.number());
        byId.remove(entry.lastId());
        byAge.remove(entry);
        count(feed, entry, -1);
        writes.addAll(BatchRows.delete(entry));
        writes.add(Write.put(FEEDS, feed.id.key(), feed.row()));
        if (feed.batches.isEmpty()) {
            retire(feed, writes);
        }
    }

    private void retire(Feed feed, List<Write> writes) {
        feedsByRun.computeIfPresent(feed.id.topic(), (_, runs) -> {
            runs.remove(feed.id.run());
            return runs.isEmpty() ? null : runs;
        });
        feeds.count(feed.id.topic(), -1);
        unsaved.remove(feed);
        spent.put(feed.id, feed);
        if (spent.size() > MAX_SPENT_FEEDS) {
            writes.add(Write.delete(FEEDS, spent.pollFirstEntry().getKey().key()));
        }
    }

    /** Notes that a peer keeps these batches, if they are this node's own. */
    void delivered(Span span) {
        if (!span.feed().issuer().equals(self)) {
            return;
        }
        Feed feed = feed(span.feed());
        long upTo = Math.min(span.last(), feed.highest());
        if (upTo > feed.deliveredUpTo && !feed.batches.isEmpty()) {
            feed.batches
                    .subMap(feed.deliveredUpTo, false, upTo, true)
                    .values()
                    .forEach(it -> undeliveredBytes -= it.bytes());
            feed.deliveredUpTo = upTo;
            unsaved.add(feed);
        }
    }

    long undeliveredBytes() {
        return undeliveredBytes;
    }

    void saveDeliveries(List<Write> writes) {
        unsaved.forEach(feed -> writes.add(Write.put(FEEDS, feed.id.key(), feed.row())));
        unsaved.clear();
    }

    /** Returns batches that have at least so many events before that id, if this node keeps that many. */
    Listing newest(long beforeId, int limit) {
        List<Long> lastIds = new ArrayList<>();
        Long containing = byId.ceilingKey(beforeId);
        long found = 0;
        for (Entry entry : byId.headMap(containing == null ? beforeId : containing, true)
                .descendingMap()
                .values()) {
            if (found >= limit) {
                break;
            }
            lastIds.add(entry.lastId());
            found += Math.clamp(beforeId - (entry.lastId() - entry.count() + 1), 0, entry.count());
        }
        return new Listing(lastIds, events);
    }
}
