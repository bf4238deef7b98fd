package org.nonos.mesh.tests.rollout;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Lists what the publisher, the operators and the network can do. Most troubles end by themselves after some hours or days. */
enum Event {
    RELEASE(15, true),
    UNPROVED_RELEASE(5, true),
    BARE_ZIP_RELEASE(1, true),
    ROLLBACK(4, true),
    ROLLBACK_DURING_FETCH(2, true),
    KILL_DURING_RELEASE(5, true),
    LABEL_REMOVED(1, true),
    KEY_REPLACED(1, true),
    PUBLISHER_LEAVES(1, true),
    REQUIREMENT_ADDED(4, false),
    REQUIREMENT_MISTYPED(1, false),
    REQUIREMENT_DROPPED(3, false),
    /** The operator repeats the command with another delay, and does not mention the requirement. */
    COMMAND_REPEATED(5, false),
    /** The node restarts with settings that revoke the proof of its running release. */
    PROOF_REVOKED(2, false),
    RESTART(2, false),
    NODE_FOR_ONE_COMMAND(1, false),
    PARTITION(3, false),
    SMALL_DISK(3, false),
    TRAFFIC_LIMIT(2, false),
    FILE_EDITED(1, false),
    HOOK_FAILS(1, false),
    /** The next run of the hook changes a file of the release, and then fails. */
    HOOK_EDITS_AND_FAILS(2, true),
    OPERATOR_PINS(1, false),
    /** The operator of the folder's node reads some releases, which go into the cache. */
    OPERATOR_READS(1, true);

    /** A deck has this many cards of the event. */
    private final int cards;

    final boolean needsPublisher;

    Event(int cards, boolean needsPublisher) {
        this.cards = cards;
        this.needsPublisher = needsPublisher;
    }

    /** Events are drawn from a deck, so that even a short run has every kind. */
    static List<Event> shuffledDeck(RandomGenerator random) {
        List<Event> deck = new ArrayList<>();
        Stream.of(values()).forEach(event -> deck.addAll(Collections.nCopies(event.cards, event)));
        Collections.shuffle(deck, random);
        return deck;
    }
}
