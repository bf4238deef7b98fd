package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.ZoneContent;

/** Lists the capsules that the labels of owned zones name. {@link OwnerStore} updates it whenever it stores a zone. */
final class LabelIndex {
    /**
     * The labels of one zone that name capsules.
     *
     * @param name the zone's name, or for a plain share a name that is made from its hash
     * @param current what the newest version names
     * @param needed also what readers still get while an update waits, and what this node wrote before it was overtaken
     */
    record Entry(String name, Map<Label, Bytes32> current, Map<Label, Set<Bytes32>> needed) {}

    private final Map<Bytes32, Entry> byZone = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();

    void update(OwnedZone zone) {
        Map<Label, Bytes32> current = capsulesOf(zone.content());
        Map<Label, Set<Bytes32>> needed = Stream.of(
                        current,
                        capsulesOf(zone.contentOf(zone.published())),
                        capsulesOf(zone.written().content()))
                .flatMap(it -> it.entrySet().stream())
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toUnmodifiableSet())));
        if (needed.isEmpty()) {
            remove(zone.hash());
            return;
        }
        String name = zone.name().isEmpty() ? nameOfShare(zone.hash()) : zone.name();
        Entry entry = new Entry(name, current, needed);
        if (!entry.equals(byZone.put(zone.hash(), entry))) {
            changes.incrementAndGet();
        }
    }

    static String nameOfShare(Bytes32 zone) {
        return "zone-" + zone.hex().substring(0, 16);
    }

    void remove(Bytes32 zone) {
        if (byZone.remove(zone) != null) {
            changes.incrementAndGet();
        }
    }

    Optional<Entry> of(Bytes32 zone) {
        return Optional.ofNullable(byZone.get(zone));
    }

    Stream<Entry> entries() {
        return byZone.values().stream();
    }

    /** Returns a number that rises with every change of the index. */
    long changes() {
        return changes.get();
    }

    private static Map<Label, Bytes32> capsulesOf(ZoneContent content) {
        Map<Label, Bytes32> capsules = new HashMap<>();
        content.labels().forEach((label, target) -> {
            if (target instanceof LabelTarget.Capsule(Bytes32 id, var _)) {
                capsules.put(label, id);
            }
        });
        return capsules;
    }
}
