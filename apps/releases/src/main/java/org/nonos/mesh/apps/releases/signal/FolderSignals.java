package org.nonos.mesh.apps.releases.signal;

import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.reader.ZoneResolver;
import org.nonos.mesh.rollout.signal.ZoneSignals;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneVersion;

/** Lets commands wait for the signals of the zones through which a name leads. It uses only stored heads, and asks no other node. */
public final class FolderSignals {

    private static final int MAX_WAITS = 512;
    private static final long WAIT_MILLIS = 20 * Intervals.SECOND;

    private record Watched(ZoneSignals signals, ZoneVersion stored) {

        /** The stored version counts too, because another follower on this node may have read it first. */
        boolean isMovedBy(SignalInbox.Heard heard) {
            return signals.versionIn(heard.record())
                    .filter(it -> it.compareTo(stored) >= 0)
                    .isPresent();
        }
    }

    private final ZoneContext context;
    private final ZoneResolver resolver;
    private final SignalInbox inbox;
    private final Semaphore waits = new Semaphore(MAX_WAITS);

    public FolderSignals(ZoneContext context, ZoneResolver resolver, SignalInbox inbox) {
        this.context = context;
        this.resolver = resolver;
        this.inbox = inbox;
    }

    /** Blocks, and returns the cursor of the newest signal after the given cursor, or nothing if none comes in time. */
    public OptionalLong await(String typed, long after) {
        List<Watched> zones = zonesOf(resolver.start(typed)).toList();
        if (!waits.tryAcquire()) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    MAX_WAITS + " commands already wait for signals on this node; stop some of them.");
        }
        try {
            OptionalLong found = find(zones, after);
            if (found.isPresent()) {
                context.executor().newMailbox().take(context.jitter(SignalInbox.MAX_HIDDEN_REACTION_MILLIS));
            }
            return found;
        } finally {
            waits.release();
        }
    }

    private OptionalLong find(List<Watched> zones, long after) {
        Sleep sleep = new Sleep(context.executor());
        Runnable unsubscribe = inbox.subscribe(sleep::wake);
        try {
            long endMillis = context.steadyMillis() + WAIT_MILLIS;
            long cursor = after;
            while (context.steadyMillis() < endMillis) {
                List<SignalInbox.Heard> news = inbox.after(cursor);
                for (SignalInbox.Heard heard : news.reversed()) {
                    if (zones.stream().anyMatch(it -> it.isMovedBy(heard))) {
                        return OptionalLong.of(heard.cursor());
                    }
                }
                cursor = news.isEmpty() ? cursor : news.getLast().cursor();
                sleep.forMillis(endMillis - context.steadyMillis());
            }
            return OptionalLong.empty();
        } finally {
            unsubscribe.run();
        }
    }

    private Stream<Watched> zonesOf(Resolution name) {
        if (!(name instanceof Resolution.Pending pending)) {
            return Stream.empty();
        }
        ZoneAddress address = pending.zone().address();
        return resolver.stored(address.id().hash()).stream()
                .flatMap(head -> Stream.concat(
                        Stream.of(new Watched(ZoneSignals.of(address, head), head.version())),
                        head.open(address).then(pending::next).asOptional().stream()
                                .flatMap(this::zonesOf)));
    }
}
