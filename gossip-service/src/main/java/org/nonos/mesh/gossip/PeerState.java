package org.nonos.mesh.gossip;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.gossip.GossipFrame;
import org.nonos.mesh.protocol.identity.NodeId;

/** What we keep of one linked peer. */
final class PeerState {

    /** An item on its way out; one that the peer asked for goes even if it seems to have it. */
    record Outgoing(TrackedItem item, boolean asked) {}

    /** A member of a closed mesh hears of more items, so it may announce and pull so many times more. */
    static final int MEMBER_FACTOR = 4;

    private static final int QUANTUM_BYTES = 4096;
    private static final int FIRST_PULL_WINDOW = 16;
    private static final int MAX_PULL_WINDOW = 64;

    final NodeId id;

    /** The peer's place in {@link TrackedItem#knownBy}. */
    final int slot;

    /** Whether the link belongs to a closed mesh. */
    final boolean member;

    long rttMillis;
    boolean linked = true;
    OptionalLong salt = OptionalLong.empty();

    GossipFrame.Kinds kinds = GossipFrame.Kinds.ASSUMED;
    boolean toldKinds;

    /** Tells it of recent items, a while after its HELLO. */
    Agenda.@Nullable Alarm catchUp;

    /** Its draw for the mesh view. */
    long lot;

    /** For how many more urgent items it is a neighbour because it had to get one late from us. */
    int dependence;

    /** The peer wants announcements instead of items. */
    boolean chokesUs;

    /** We asked the peer for announcements. */
    boolean chokedByUs;

    /** In minutes, of the items that it announces next. */
    List<Integer> nextAges = List.of();

    final AnnouncedIds announced;
    private final Map<Long, Boolean> overduePulls;
    final List<TrackedItem> toAnnounce = new ArrayList<>();
    final List<Long> toPull = new ArrayList<>();

    /** What it pulled while its queue was full. */
    final List<Long> unserved = new ArrayList<>();

    /** Whether {@link Outboxes} has it in its round. */
    boolean draining;

    final WeightedLanes<Outgoing> queue =
            new WeightedLanes<>(QUANTUM_BYTES, outgoing -> outgoing.item().bytes());
    final ByteBudget budget;
    final RinglessItems ringless = new RinglessItems();
    final Pacer helloPacer = new Pacer();
    final Pacer announcePacer = new Pacer();
    final Pacer pullPacer = new Pacer();
    final Pacer creditPacer = new Pacer();

    int pendingCount;
    int pendingSlowProofs;
    long pendingBytes;
    int wantedCount;
    int pullsInFlight;

    /** How many pulls may be open: one more for each answer in time, half for each that is late. */
    int pullWindow = FIRST_PULL_WINDOW;

    /** Pulls answered, and pulls not answered; both halve every five seconds. */
    private int answered;

    private long answeredPeriod = Long.MIN_VALUE / 2;

    int withheld;

    /** Since its last answer, however long ago: where items are rare, {@link #withheld} never adds up. */
    int withheldInARow;

    int mutes;
    long mutedUntilMillis = Long.MIN_VALUE;

    /** Since the last review. */
    int repeats;

    int unknownPulls;

    /** Valid items that it brought first, and that trust has not been told of. */
    int firstBrought;

    /** Items that it brought first, halved whenever eager links are chosen. */
    int lead;

    PeerState(NodeId id, int slot, long rttMillis, boolean member, GossipLimits limits) {
        this.id = id;
        this.slot = slot;
        this.rttMillis = rttMillis;
        this.member = member;
        this.announced = new AnnouncedIds(limits.announcedPerPeer() * (member ? MEMBER_FACTOR : 1));
        this.overduePulls = new BoundedMap<>(limits.wantedPerPeer());
        this.budget = new ByteBudget(limits.sendBytesPerSecond());
    }

    /** A pull was not answered in time. */
    void overdue(long salted) {
        withheld++;
        withheldInARow++;
        pullWindow = Math.max(1, pullWindow / 2);
        overduePulls.put(salted, true);
    }

    void answeredInTime(long now) {
        countAnswer(now);
        pullWindow = Math.min(MAX_PULL_WINDOW, pullWindow + 1);
    }

    /** What was overdue has come after all: slow is not the same as withheld. */
    void answeredLate(long salted, long now) {
        if (overduePulls.remove(salted) != null) {
            withheld = Math.max(0, withheld - 1);
            countAnswer(now);
        }
    }

    private void countAnswer(long now) {
        answered = answered(now) + 1;
        withheldInARow = 0;
    }

    boolean isMuted(long nowMillis) {
        return nowMillis < mutedUntilMillis;
    }

    int answered(long now) {
        long period = now / Conduct.REVIEW_MILLIS;
        answered >>= Math.clamp(period - answeredPeriod, 0, Integer.SIZE - 1);
        answeredPeriod = period;
        return answered;
    }

    /** Whether it can read the item and, as far as we know, has neither it nor our word of it. */
    boolean needs(TrackedItem item) {
        return !item.knownBy.get(slot) && kinds.contains(item.item.kind()) && item.audience.test(id);
    }
}
