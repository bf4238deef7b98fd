package org.nonos.mesh.apps.sharing.zone;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The clocks, randomness and threads that all roles are given, so that tests run them in virtual time.
 */
public record ZoneContext(
        Signer signer,
        Realm realm,
        LongSupplier wallClock,
        LongSupplier steadyClock,
        RandomGenerator random,
        ZoneExecutor executor,
        Consumer<ZoneEvent> events,
        ClockCheck clock,
        Repairs repairs) {
    /** A head outlasts all earlier ones by a month, in which readers learn that it has expired. */
    private static final long RETENTION_MILLIS = HeadSettings.MAX_LIFETIME_MILLIS + 30 * Intervals.DAY;

    /** With a clock that needs no confirmation by peers. */
    public ZoneContext(
            Signer signer,
            Realm realm,
            LongSupplier wallClock,
            LongSupplier steadyClock,
            RandomGenerator random,
            ZoneExecutor executor,
            Consumer<ZoneEvent> events) {
        this(
                signer,
                realm,
                wallClock,
                steadyClock,
                random,
                executor,
                events,
                new ClockCheck(wallClock, steadyClock, () -> true),
                new Repairs());
    }

    public NodeId self() {
        return signer.nodeId();
    }

    /** Returns the time of day without an unconfirmed jump backwards, under which a new share would already have expired for its readers. */
    public long nowMillis() {
        return clock.read().latestMillis();
    }

    /** For decisions to delete or renew; see {@link ClockCheck}. */
    public long confirmedMillis() {
        return clock.confirmedMillis();
    }

    /** Whether a stored head was dated by a clock that has since been set back, or that had not been set. */
    public boolean isMisdated(ZoneHead head) {
        long nowMillis = nowMillis();
        boolean wasUnset = ClockCheck.isUnset(head.signedAtMillis()) && !ClockCheck.isUnset(nowMillis);
        return (wasUnset || head.isPostdated(nowMillis)) && clock.isConfirmed();
    }

    /** For durations. */
    public long steadyMillis() {
        return steadyClock.getAsLong();
    }

    public void count(ZoneEvent event) {
        events.accept(event);
    }

    /** Half of the interval to all of it, so that the times of two zones do not match. */
    public long jitter(long millis) {
        return random.nextLong(millis / 2, millis + 1);
    }

    /** Whether a head from another node may be stored. */
    public boolean accepts(ZoneHead head) {
        return head.isIn(realm) && !head.isPostdated(nowMillis()) && !isObsolete(head);
    }

    /** Whether forgetting the head can revive no earlier one. */
    public boolean isObsolete(ZoneHead head) {
        return confirmedMillis() - head.signedAtMillis() > RETENTION_MILLIS;
    }
}
