package org.nonos.mesh.state.reconcile;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetRecords;
import org.nonos.mesh.state.message.StreamMessage.GetStarting;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.Tree;

/** Holds the keys that a search has found in one of a peer's trees, until their records have come. */
final class WantedRecords {

    private final Tree tree;
    private final Records kind;
    private final LongPredicate isMissing;
    private final Sources sources;

    /** Maps the first bytes of each key to the whole key, which a walk finds but a sketch does not. */
    private final SequencedMap<Long, Optional<Bytes32>> found = new LinkedHashMap<>();

    /** Another peer has been asked for these. */
    private final Map<Long, Optional<Bytes32>> deferred = new LinkedHashMap<>();

    private final Map<Long, Long> askedAtMillis = new HashMap<>();
    private final Map<Integer, List<Long>> requests = new HashMap<>();

    WantedRecords(Tree tree, LongPredicate isMissing, Sources sources) {
        this.tree = tree;
        this.kind = tree == Tree.MANIFESTS ? Records.MANIFESTS : Records.RECEIPTS;
        this.isMissing = isMissing;
        this.sources = sources;
    }

    void add(Bytes32 id) {
        if (isMissing.test(id.start())) {
            found.put(id.start(), Optional.of(id));
        }
    }

    void add(long start) {
        if (isMissing.test(start)) {
            found.putIfAbsent(start, Optional.empty());
        }
    }

    /** Counts the keys that have not been requested yet. */
    int backlog() {
        return found.size() + deferred.size();
    }

    boolean hasOpenRequests() {
        return !requests.isEmpty();
    }

    boolean isAskedSince(long start, long sinceMillis) {
        return askedAtMillis.getOrDefault(start, Long.MIN_VALUE) > sinceMillis;
    }

    /** @param moreToCome whether to wait until a request is full */
    @Nullable
    StreamMessage next(int request, boolean moreToCome, long nowMillis) {
        if (moreToCome && found.size() < kind.most()) {
            return null;
        }
        List<Long> starts = new ArrayList<>();
        List<Bytes32> ids = new ArrayList<>();
        while (starts.size() < kind.most() && !found.isEmpty()) {
            Map.Entry<Long, Optional<Bytes32>> key = found.pollFirstEntry();
            if (sources.isExpected(tree, key.getKey(), nowMillis)) {
                deferred.put(key.getKey(), key.getValue());
            } else if (isMissing.test(key.getKey())) {
                starts.add(key.getKey());
                key.getValue().ifPresent(ids::add);
                askedAtMillis.put(key.getKey(), nowMillis);
            }
        }
        if (starts.isEmpty()) {
            return null;
        }
        requests.put(request, starts);
        return ids.size() == starts.size()
                ? new GetRecords(request, kind, ids)
                : new GetStarting(request, kind, starts);
    }

    /** Returns how many records the request has asked for, or 0 if it is not one of these. */
    int answered(int request) {
        List<Long> starts = requests.remove(request);
        if (starts == null) {
            return 0;
        }
        starts.forEach(askedAtMillis::remove);
        return starts.size();
    }

    /** Looks again at the keys for which another peer was asked. */
    void reconsider() {
        found.putAll(deferred);
        deferred.clear();
    }

    void clear() {
        found.clear();
        deferred.clear();
    }
}
