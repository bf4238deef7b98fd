package org.nonos.mesh.trust.service;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.nonos.mesh.protocol.identity.NodeId;

/**
 * Those who follow the scores. For each, the newest score of every node waits until it reads; so a slow reader misses
 * steps in between, never the last one, and holds no more than one score per node.
 */
final class ScoreWatchers<S, V> {

    static final int MAX_WATCHERS = 64;

    private final List<Watcher> watchers = new CopyOnWriteArrayList<>();
    private final Function<S, NodeId> subject;
    private final Function<S, V> view;

    ScoreWatchers(Function<S, NodeId> subject, Function<S, V> view) {
        this.subject = subject;
        this.view = view;
    }

    /** To be called on the thread that also calls {@link #changed}, so that no change falls between. */
    void add(ServerCallStreamObserver<V> observer, List<S> all) {
        if (watchers.size() >= MAX_WATCHERS) {
            observer.onError(Status.RESOURCE_EXHAUSTED
                    .withDescription("at most " + MAX_WATCHERS + " watchers of scores")
                    .asRuntimeException());
            return;
        }
        Watcher watcher = new Watcher(observer);
        watchers.add(watcher);
        all.forEach(watcher::offer);
        watcher.drain();
    }

    void changed(S score) {
        watchers.removeIf(watcher -> watcher.observer.isCancelled());
        watchers.forEach(watcher -> {
            watcher.offer(score);
            watcher.drain();
        });
    }

    /** The observer has room again. */
    void ready(ServerCallStreamObserver<V> observer) {
        watchers.stream().filter(watcher -> watcher.observer.equals(observer)).forEach(Watcher::drain);
    }

    int count() {
        return watchers.size();
    }

    void close() {
        watchers.forEach(Watcher::complete);
        watchers.clear();
    }

    /** One follower and what waits for it. */
    private final class Watcher {
        private final ServerCallStreamObserver<V> observer;
        private final Map<NodeId, S> waiting = new LinkedHashMap<>();

        Watcher(ServerCallStreamObserver<V> observer) {
            this.observer = observer;
        }

        synchronized void offer(S score) {
            waiting.put(subject.apply(score), score);
        }

        synchronized void drain() {
            Iterator<S> next = waiting.values().iterator();
            while (next.hasNext() && observer.isReady() && !observer.isCancelled()) {
                observer.onNext(view.apply(next.next()));
                next.remove();
            }
        }

        synchronized void complete() {
            if (!observer.isCancelled()) {
                observer.onCompleted();
            }
        }
    }
}
