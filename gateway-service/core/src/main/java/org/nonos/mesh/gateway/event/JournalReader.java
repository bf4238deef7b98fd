package org.nonos.mesh.gateway.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.gossip.OperatorEvent;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads the journal for one subscriber, page by page, and tells it of every loss among the events that it wants. */
public final class JournalReader {
    private static final int PAGE_ROWS = 256;
    private static final int PAGE_BATCHES = 4;
    /** A reader that names no id begins this many events before the newest. */
    private static final int RECENT = 256;

    /** A reader gets each event of the journal, and each gap, as one item. */
    public sealed interface Item {}

    /** Events of these types may be missing after the id. */
    public record Gap(long afterId, Set<String> types) implements Item {}

    public record Happened(long id, Activity activity) implements Item {}

    /** Holds one operator event, with the hash of the post-quantum key that has signed its batch. */
    public record Message(long id, long heardAtMillis, Bytes32 keyHash, OperatorEvent event) implements Item {}

    /**
     * Says what a reader wants.
     *
     * @param types includes {@code messageType} if the reader wants operator events
     * @param topics is empty for the operator events of all types
     */
    public record Filter(Set<String> types, String messageType, Set<String> topics) {
        boolean wantsMessages() {
            return types.contains(messageType);
        }

        boolean wantsTopic(String type) {
            return topics.isEmpty() || topics.contains(type);
        }

        /** Returns the wanted types that a loss of this subject concerns. */
        Set<String> typesOf(String subject) {
            if (subject.equals(Journal.EVERYTHING) || subject.equals(Journal.OTHER_JOURNAL)) {
                return types;
            }
            if (subject.startsWith(Journal.TOPIC_PREFIX)) {
                boolean concerned = topics.isEmpty()
                        || topics.stream().map(Journal::subjectOfTopic).anyMatch(subject::equals);
                return concerned && wantsMessages() ? Set.of(messageType) : Set.of();
            }
            return types.contains(subject) ? Set.of(subject) : Set.of();
        }
    }

    private final Journal journal;
    private final Rows rows;
    private final Filter filter;
    private final Map<String, Long> reportedLosses = new HashMap<>();
    private long afterId;
    private boolean unknownId;

    /** @param lastSeenId is 0 to begin with the oldest event, or empty to begin with the recent ones */
    public JournalReader(Journal journal, Rows rows, Filter filter, OptionalLong lastSeenId) {
        this.journal = journal;
        this.rows = rows;
        this.filter = filter;
        long lastId = journal.lastId();
        afterId = lastSeenId.orElse(Math.max(journal.firstIdOfRun() - 1, lastId - RECENT));
        if (afterId > lastId) {
            unknownId = true;
            afterId = 0;
        }
        if (lastSeenId.isEmpty()) {
            reportedLosses.putAll(journal.lossesAfter(afterId));
        } else if (afterId == 0) {
            reportedLosses.put(Journal.OTHER_JOURNAL, Long.MAX_VALUE);
        }
    }

    public boolean isBehind(long visibleId) {
        return afterId < visibleId || unknownId;
    }

    /** Returns the next items up to that id, in order. The list can be empty although the reader is still behind. */
    public List<Item> next(long visibleId) {
        NavigableMap<Long, Item> page = new TreeMap<>();
        long upToId = Math.max(afterId, Math.min(visibleId, Math.min(readActivity(page), readMessages(page))));
        journal.inMemory(afterId, upToId).forEach((id, activity) -> add(id, activity, page));
        List<Item> items = new ArrayList<>();
        gap().ifPresent(items::add);
        items.addAll(page.subMap(afterId, false, upToId, true).values());
        afterId = upToId;
        return items;
    }

    /** Returns the id up to which the page is complete. */
    private long readActivity(Map<Long, Item> page) {
        if (filter.types().equals(Set.of(filter.messageType()))) {
            return Long.MAX_VALUE;
        }
        List<Write> found = rows.after(Journal.ACTIVITY, Journal.keyOf(afterId), PAGE_ROWS);
        found.forEach(row -> add(Journal.idOf(row.key()), Activity.ofRow(Journal.valueOf(row)), page));
        return found.size() < PAGE_ROWS
                ? Long.MAX_VALUE
                : Journal.idOf(found.getLast().key());
    }

    private void add(long id, Activity activity, Map<Long, Item> page) {
        if (filter.types().contains(activity.type())) {
            page.put(id, new Happened(id, activity));
        }
    }

    /** Returns the id up to which the page is complete. */
    private long readMessages(Map<Long, Item> page) {
        if (!filter.wantsMessages()) {
            return Long.MAX_VALUE;
        }
        List<Write> found = rows.after(BatchRows.CONTENT, Journal.keyOf(afterId), PAGE_BATCHES);
        found.stream()
                .flatMap(row -> BatchRows.messages(Journal.idOf(row.key()), Journal.valueOf(row)).stream())
                .filter(it -> filter.wantsTopic(it.event().type()))
                .forEach(it -> page.put(it.id(), it));
        return found.size() < PAGE_BATCHES
                ? Long.MAX_VALUE
                : Journal.idOf(found.getLast().key());
    }

    private Optional<Gap> gap() {
        Set<String> types = new TreeSet<>(unknownId ? filter.types() : Set.of());
        unknownId = false;
        journal.lossesAfter(afterId).forEach((subject, lostId) -> {
            if (lostId > reportedLosses.getOrDefault(subject, 0L)) {
                reportedLosses.put(subject, lostId);
                types.addAll(filter.typesOf(subject));
            }
        });
        return types.isEmpty() ? Optional.empty() : Optional.of(new Gap(afterId, types));
    }
}
