package org.nonos.mesh.apps.releases.follow;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.nonos.mesh.rollout.report.FollowerDetails;

/** Remembers the requests for a fresh report that one follow has heard, and which of them its reports may answer. It is thread-safe. */
final class ReportRequests {

    private record Heard(long number, long id) {}

    private final Deque<Heard> heard = new ArrayDeque<>();
    private final Deque<Long> answered = new ArrayDeque<>();
    private long count;

    synchronized void hear(long id) {
        heard.addLast(new Heard(++count, id));
        trim(heard);
    }

    /** Returns how many requests the follow has heard. */
    synchronized long count() {
        return count;
    }

    /** Lets the reports answer this many of the first requests. The follow must have shown since then that it is alive. */
    synchronized void answer(long upTo) {
        while (!heard.isEmpty() && heard.getFirst().number() <= upTo) {
            answered.addLast(heard.removeFirst().id());
            trim(answered);
        }
    }

    synchronized List<Long> answered() {
        return List.copyOf(answered);
    }

    private static void trim(Deque<?> latest) {
        if (latest.size() > FollowerDetails.MAX_ANSWERED) {
            latest.removeFirst();
        }
    }
}
