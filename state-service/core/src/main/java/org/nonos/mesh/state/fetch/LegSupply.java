package org.nonos.mesh.state.fetch;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.state.fetch.GenerationWindow.Place;
import org.nonos.mesh.state.fetch.Leg.Want;
import org.nonos.mesh.state.message.StreamMessage.Have;
import org.nonos.mesh.state.message.StreamMessage.Need;
import org.nonos.mesh.state.message.StreamMessage.Role;
import org.nonos.mesh.state.message.SwarmCodec;

/** Remembers what the node at the end of a leg has offered in its last HAVE, and decides when to ask that node again. */
final class LegSupply {

    /** A leg that has run out of work asks this often, and a busy holder half as often. Each question and each answer costs a cell on every hop. */
    private static final long IDLE_POLL_MILLIS = 500;

    /** A leg that has work asks at most this often, together with its requests, to learn of referrals and of rare generations. */
    private static final long WORKING_POLL_MILLIS = 1_000;

    /** After this many shards another question costs little in comparison, so an idle leg asks at once. */
    private static final int SHARDS_PER_POLL = 16;

    private final BitSet generations = new BitSet();
    private @Nullable Role role;
    private @Nullable Need askedNeed;
    private Need answeredNeed = Need.UNAWARE;
    private boolean admitted;
    private boolean polling;
    private long polledAtMillis;
    private int shardsAtPoll;

    boolean wasPolled() {
        return askedNeed != null;
    }

    long polledAtMillis() {
        return polledAtMillis;
    }

    boolean isPolling() {
        return polling;
    }

    /** A holder that is not busy needs no second question, because it declines a request as soon as it becomes busy. */
    boolean isPollDue(Need need, boolean hasWork, int shards, long nowMillis) {
        if (polling || (isIdleHolder() && isAware())) {
            return false;
        }
        if (!isAware() || (isBusyHolder() && (need == Need.EVERYTHING) != (askedNeed == Need.EVERYTHING))) {
            return true;
        }
        return nowMillis - polledAtMillis
                        >= (hasWork ? WORKING_POLL_MILLIS : (isBusyHolder() ? 2 : 1) * IDLE_POLL_MILLIS)
                || (!hasWork && shards - shardsAtPoll >= SHARDS_PER_POLL);
    }

    void polled(Need need, int shards, long nowMillis) {
        if (isBusyHolder() && askedNeed == Need.EVERYTHING && need != Need.EVERYTHING) {
            generations.clear();
        }
        askedNeed = need;
        polling = true;
        polledAtMillis = nowMillis;
        shardsAtPoll = shards;
    }

    void answered(Want.Supply asked, Have have, int allGenerations) {
        polling = false;
        answeredNeed = asked.need();
        role = have.role();
        boolean everything = role == Role.HOLDER || (isBusyHolder() && asked.need() == Need.EVERYTHING);
        admitted = everything || have.admitted();
        generations.clear();
        if (everything) {
            generations.set(0, allGenerations);
        } else if (role == Role.MEMBER || asked.need() != Need.UNAWARE) {
            int first = asked.page() * SwarmCodec.PAGE_GENERATIONS;
            have.generations().stream()
                    .map(bit -> first + bit)
                    .filter(generation -> generation < allGenerations)
                    .forEach(generations::set);
        }
    }

    /** Returns whether an honest node can have answered BUSY to a request that followed the last answered question. */
    boolean mayDecline(Want want) {
        return isKnown()
                && (want instanceof Want.Shard
                        ? answeredNeed != Need.EVERYTHING
                        : want instanceof Want.Padding && !isAware());
    }

    /** Notes that the holder has declined a request. If the holder was not busy before, its whole offer is void. */
    void declined(Want want) {
        if (!isBusyHolder()) {
            role = Role.BUSY_HOLDER;
            generations.clear();
        } else if (want instanceof Want.Shard(Place place)) {
            generations.clear(place.generation());
        }
    }

    /** Returns the offered generations. The caller must not change the set. */
    BitSet generations() {
        return generations;
    }

    boolean isKnown() {
        return role != null;
    }

    /** Returns whether the node has answered a question that this fetch asked as part of the swarm. */
    boolean isAware() {
        return answeredNeed != Need.UNAWARE;
    }

    boolean isIdleHolder() {
        return role == Role.HOLDER;
    }

    boolean isBusyHolder() {
        return role == Role.BUSY_HOLDER;
    }

    boolean isRationed() {
        return isBusyHolder() && askedNeed != Need.EVERYTHING;
    }

    /** Returns whether the node has asked this fetch to go elsewhere, after the fetch had its chance to join. */
    boolean isTurnedAway() {
        return isAware() && !admitted;
    }
}
