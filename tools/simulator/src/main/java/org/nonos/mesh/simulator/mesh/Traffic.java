package org.nonos.mesh.simulator.mesh;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.nonos.mesh.protocol.layer.Layer;

/** What a node has sent, by layer and kind of message; cells count as the gateway's. */
final class Traffic {

    /** Messages of one kind. */
    static final class Count {
        private long frames;
        private long bytes;

        long frames() {
            return frames;
        }

        long bytes() {
            return bytes;
        }

        private void add(long moreFrames, long moreBytes) {
            frames += moreFrames;
            bytes += moreBytes;
        }
    }

    /** More kinds than any layer has. */
    private static final int KINDS = 32;

    private final Map<Layer, Count[]> counts = new EnumMap<>(Layer.class);

    private Optional<UplinkAccount> account = Optional.empty();

    Traffic() {
        for (Layer layer : Layer.values()) {
            Count[] kinds = new Count[KINDS];
            Arrays.setAll(kinds, kind -> new Count());
            counts.put(layer, kinds);
        }
    }

    /** Begins to divide the bytes by purpose, which is too slow to do for every node. */
    UplinkAccount openAccount() {
        account = Optional.of(new UplinkAccount());
        return account.get();
    }

    Optional<UplinkAccount> account() {
        return account;
    }

    private Count[] of(Layer layer) {
        return Objects.requireNonNull(counts.get(layer));
    }

    /** @param message its number in its layer; those beyond {@value #KINDS} count together */
    void sent(Layer layer, int message, long bytes) {
        of(layer)[Math.min(message, KINDS - 1)].add(1, bytes);
        account.ifPresent(it -> it.sent(layer, bytes));
    }

    void clear() {
        counts.values().forEach(kinds -> Arrays.setAll(kinds, _ -> new Count()));
    }

    void add(Traffic other) {
        counts.forEach((layer, kinds) -> {
            for (int kind = 0; kind < KINDS; kind++) {
                Count more = other.of(layer)[kind];
                kinds[kind].add(more.frames, more.bytes);
            }
        });
    }

    long bytesOf(Layer layer) {
        long sum = 0;
        for (Count kind : of(layer)) {
            sum += kind.bytes;
        }
        return sum;
    }

    /** Of each kind that was sent, by layer and number. */
    Map<String, Count> byKind() {
        Map<String, Count> sent = new TreeMap<>();
        counts.forEach((layer, kinds) -> {
            for (int kind = 0; kind < KINDS; kind++) {
                if (kinds[kind].frames > 0) {
                    sent.put(layer == Layer.GATEWAY ? "cells" : layer.id() + " " + kind, kinds[kind]);
                }
            }
        });
        return sent;
    }
}
