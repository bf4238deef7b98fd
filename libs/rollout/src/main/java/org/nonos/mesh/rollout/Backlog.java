package org.nonos.mesh.rollout;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * The releases that the label has named since the running one, each with the end of its own delay.
 *
 * <p>A later release does not cancel an earlier one, or a delay that is longer than the time between releases would stop all updates. A
 * release leaves the backlog without running only if a later one runs first, or if the publisher takes it back. She does that by
 * pointing the label at an older capsule.
 *
 * @param waiting the releases in the order in which the label named them; the label names the last one now
 * @param named the capsules that the label has named most recently, by which a step back is recognised; a capsule precedes those
 *     that are older, and those for which it was taken back
 */
public record Backlog(List<Entry> waiting, List<Bytes32> named) {
    public static final Backlog EMPTY = new Backlog(List.of(), List.of());

    /** With more releases in one delay, the follower skips some, and lags by at most a few percent more than its delay. */
    static final int MAX_WAITING = 64;

    private static final int MAX_NAMED = 64;

    /**
     * @param dueAtMillis the time of day at which the delay ends
     * @param publishedCycle the proof cycle in the capsule's manifest, if the follower has needed it
     */
    public record Entry(Release release, long dueAtMillis, OptionalLong publishedCycle) {}

    public Backlog {
        waiting = List.copyOf(waiting);
        named = List.copyOf(named);
    }

    /** Returns the backlog after the label was seen to name a release that is not running. */
    Backlog naming(Release release, LongSupplier dueAtMillis) {
        int index = indexOf(release);
        if (index >= 0) {
            return new Backlog(waiting.subList(0, index + 1), named).changing(release, it -> it.at(release.version()));
        }
        List<Entry> next = new ArrayList<>(named.contains(release.capsule()) ? List.of() : waiting);
        next.add(new Entry(release, dueAtMillis.getAsLong(), OptionalLong.empty()));
        if (next.size() > MAX_WAITING) {
            next.remove(mostCrowded(next));
        }
        return new Backlog(next, named).remembering(release);
    }

    /** Returns the index of the entry whose loss leaves the smallest gap. It is neither the first nor the last. */
    private static int mostCrowded(List<Entry> entries) {
        return IntStream.range(1, entries.size() - 1)
                .boxed()
                .min(Comparator.comparingLong(i -> Math.abs(
                        entries.get(i + 1).dueAtMillis() - entries.get(i - 1).dueAtMillis())))
                .orElseThrow();
    }

    Backlog remembering(Release release) {
        if (named.contains(release.capsule())) {
            return this;
        }
        return new Backlog(
                waiting,
                Stream.concat(Stream.of(release.capsule()), named.stream())
                        .limit(MAX_NAMED)
                        .toList());
    }

    /** Records that the label has left this release for a capsule that it had named before. */
    Backlog takingBack(Release left) {
        return new Backlog(
                        waiting,
                        named.stream().filter(it -> !it.equals(left.capsule())).toList())
                .remembering(left);
    }

    /** Returns whether a switch between these releases is a step back, as far as the follower has seen. */
    public boolean isStepBack(Release from, Release to) {
        int left = named.indexOf(from.capsule());
        return left >= 0 && left < named.indexOf(to.capsule());
    }

    /** Returns the backlog with only those waiting releases that pass the test. */
    Backlog keeping(Predicate<Release> test) {
        return new Backlog(
                waiting.stream().filter(it -> test.test(it.release())).toList(), named);
    }

    /** Returns the backlog with a release that the label named before all that are waiting. A full backlog skips that release. */
    Backlog beginningWith(Release release, long dueAtMillis) {
        List<Entry> next = new ArrayList<>(waiting);
        if (next.size() < MAX_WAITING) {
            next.addFirst(new Entry(release, dueAtMillis, OptionalLong.empty()));
        }
        return new Backlog(next, named);
    }

    /** Returns what still waits once this release runs. */
    Backlog after(Release release) {
        return new Backlog(waiting.subList(indexOf(release) + 1, waiting.size()), named);
    }

    /** Ends all delays by this time. The clock may have been set back, or the operator may have shortened the delay. */
    Backlog dueBy(long latestMillis) {
        return mapping(it -> new Entry(it.release(), Math.min(it.dueAtMillis(), latestMillis), it.publishedCycle()));
    }

    Backlog changing(Release release, UnaryOperator<Release> change) {
        return mapping(it -> it.release().isSame(release)
                ? new Entry(change.apply(it.release()), it.dueAtMillis(), it.publishedCycle())
                : it);
    }

    /**
     * Records when a capsule was published, and drops each release that the label has left for an older capsule. The follower may never
     * have seen the label name that older capsule, so {@link #named} alone does not show every step back.
     */
    Backlog published(Release release, long cycle) {
        List<Entry> kept = new ArrayList<>();
        long oldestLater = Long.MAX_VALUE;
        for (Entry entry : waiting.reversed()) {
            OptionalLong published = entry.release().isSame(release) ? OptionalLong.of(cycle) : entry.publishedCycle();
            if (published.orElse(Long.MIN_VALUE) <= oldestLater) {
                kept.add(new Entry(entry.release(), entry.dueAtMillis(), published));
                oldestLater = published.orElse(oldestLater);
            }
        }
        return new Backlog(kept.reversed(), named);
    }

    /** Returns a release whose age must be known before this one may run. The release that the label names now needs none. */
    Optional<Release> undated(Release release) {
        int index = indexOf(release);
        return index < 0 || index == waiting.size() - 1
                ? Optional.empty()
                : waiting.stream()
                        .skip(index)
                        .filter(it -> it.publishedCycle().isEmpty())
                        .map(Entry::release)
                        .findFirst();
    }

    /** Returns the release that the label names now, unless that one is running. */
    Optional<Release> newest() {
        return waiting.isEmpty()
                ? Optional.empty()
                : Optional.of(waiting.getLast().release());
    }

    Optional<Release> find(Release release) {
        return waiting.stream().map(Entry::release).filter(release::isSame).findFirst();
    }

    /** Returns the entries that may run when their delay has ended, the newest first. */
    Stream<Entry> candidates(RolloutPolicy policy) {
        return waiting.reversed().stream().limit(policy.keepsSuperseded() ? MAX_WAITING : 1);
    }

    /** Returns the time since which a delay has ended without a switch, or 0 if none has ended. */
    long behindSinceMillis(long nowMillis) {
        return waiting.stream()
                .mapToLong(Entry::dueAtMillis)
                .filter(it -> it <= nowMillis)
                .min()
                .orElse(0);
    }

    private Backlog mapping(UnaryOperator<Entry> change) {
        return new Backlog(waiting.stream().map(change).toList(), named);
    }

    private int indexOf(Release release) {
        return IntStream.range(0, waiting.size())
                .filter(i -> waiting.get(i).release().isSame(release))
                .findFirst()
                .orElse(-1);
    }
}
