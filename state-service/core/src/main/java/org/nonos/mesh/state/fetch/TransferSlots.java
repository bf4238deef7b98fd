package org.nonos.mesh.state.fetch;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import org.nonos.mesh.state.api.TransferPhase;

/** What the fetches of a node share: slots for moving content, permits for trying holders, and the queue for room on the disk. */
public final class TransferSlots {

    /** An attempt costs circuits but no buffers, so there may be more of them. */
    private static final int ATTEMPTS_PER_SLOT = 4;

    private final int slots;
    private final Set<String> active = new HashSet<>();
    private final Set<String> attempting = new HashSet<>();
    private final SequencedSet<String> waitingForRoom = new LinkedHashSet<>();

    public TransferSlots(int slots) {
        this.slots = slots;
    }

    boolean hasFreeSlot() {
        return active.size() < slots;
    }

    boolean isAnyActive() {
        return !active.isEmpty();
    }

    /** Whether a fetch without a slot may open legs. */
    boolean mayAttempt() {
        return attempting.size() < ATTEMPTS_PER_SLOT * slots;
    }

    void attempting(String transferId, boolean hasLegs) {
        if (hasLegs) {
            attempting.add(transferId);
        } else {
            attempting.remove(transferId);
        }
    }

    boolean isNextForRoom(String transferId) {
        return waitingForRoom.getFirst().equals(transferId);
    }

    void enter(String transferId, TransferPhase phase) {
        leave(transferId);
        switch (phase) {
            case ACTIVE -> active.add(transferId);
            case WAITING_FOR_ROOM -> waitingForRoom.add(transferId);
            case WAITING_FOR_SLOT, WAITING_FOR_HOLDER, WAITING_FOR_PATH -> {}
        }
    }

    void leave(String transferId) {
        active.remove(transferId);
        attempting.remove(transferId);
        waitingForRoom.remove(transferId);
    }
}
