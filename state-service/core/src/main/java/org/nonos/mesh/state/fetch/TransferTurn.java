package org.nonos.mesh.state.fetch;

import java.util.List;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.TransferPhase;

/**
 * One fetch's hold on a transfer slot and on room for its capsule. It asks for shards only with both. It gives both back while it
 * reaches no holder, and reserves room only once it has reached one, so nothing is evicted for a holder that is gone.
 */
final class TransferTurn {

    /** A slot is kept for so long while circuits are built. Doubles each time that this was too short. */
    static final long CONNECT_MILLIS = 1_000;

    /** Counted while no other fetch is active: strangers could keep a capsule in use for ever. */
    static final long ROOM_TIMEOUT_MILLIS = 600_000;

    private static final long MAX_CONNECT_MILLIS = 64_000;
    private static final long ROOM_RETRY_MILLIS = 400;

    private enum Room {
        NONE,
        ASKED,
        RESERVED
    }

    private final String id;
    private final Manifest manifest;
    private final TransferSlots slots;
    private final boolean needsRoom;
    private TransferPhase phase = TransferPhase.WAITING_FOR_SLOT;
    private Room room = Room.NONE;
    private long connectMillis = CONNECT_MILLIS;
    private long progressAtMillis;
    private long askRoomAtMillis;

    TransferTurn(String id, Manifest manifest, TransferSlots slots, boolean needsRoom) {
        this.needsRoom = needsRoom;
        this.id = id;
        this.manifest = manifest;
        this.slots = slots;
    }

    /** @return false when it has waited for room for too long */
    boolean tick(boolean knowsHolders, long nowMillis, Effects<StateEffect> out) {
        if (phase == TransferPhase.WAITING_FOR_SLOT && !knowsHolders) {
            waitForHolder(nowMillis, out);
        } else if (phase == TransferPhase.WAITING_FOR_SLOT && slots.hasFreeSlot()) {
            enter(TransferPhase.ACTIVE, nowMillis);
        } else if (phase == TransferPhase.WAITING_FOR_ROOM) {
            if (slots.isAnyActive()) {
                progressAtMillis = nowMillis;
            }
            if (slots.isNextForRoom(id) && nowMillis >= askRoomAtMillis) {
                askForRoom(out);
            }
            return nowMillis - progressAtMillis < ROOM_TIMEOUT_MILLIS;
        }
        return true;
    }

    /** A leg has reached a holder; false where the fetch must queue for a slot again. */
    boolean connected(long nowMillis, Effects<StateEffect> out) {
        if (phase != TransferPhase.ACTIVE && !slots.hasFreeSlot()) {
            connectMillis = Math.min(MAX_CONNECT_MILLIS, 2 * connectMillis);
            enter(TransferPhase.WAITING_FOR_SLOT, nowMillis);
            return false;
        }
        enter(TransferPhase.ACTIVE, nowMillis);
        askForRoom(out);
        return true;
    }

    /** Gives the slot back where no leg stands, unless one is about to. */
    void follow(List<Leg> live, long nowMillis, Effects<StateEffect> out) {
        if (live.stream().anyMatch(leg -> leg.isOpen() || leg.isDraining())) {
            progressAtMillis = nowMillis;
        } else if (phase == TransferPhase.ACTIVE && (live.isEmpty() || nowMillis - progressAtMillis >= connectMillis)) {
            waitForHolder(nowMillis, out);
        }
        slots.attempting(id, phase == TransferPhase.WAITING_FOR_HOLDER && !live.isEmpty());
    }

    private void waitForHolder(long nowMillis, Effects<StateEffect> out) {
        enter(TransferPhase.WAITING_FOR_HOLDER, nowMillis);
        releaseRoom(out);
    }

    private void askForRoom(Effects<StateEffect> out) {
        if (needsRoom && room == Room.NONE) {
            room = Room.ASKED;
            out.add(new StateEffect.ReserveRoom(
                    id, manifest.capsuleId(), manifest.description().length()));
        }
    }

    void roomAnswered(boolean reserved, long nowMillis, Effects<StateEffect> out) {
        room = reserved ? Room.RESERVED : Room.NONE;
        askRoomAtMillis = nowMillis + ROOM_RETRY_MILLIS;
        if (phase == TransferPhase.WAITING_FOR_HOLDER) {
            releaseRoom(out);
        } else if (phase == TransferPhase.WAITING_FOR_ROOM && reserved) {
            enter(TransferPhase.WAITING_FOR_SLOT, nowMillis);
        } else if (phase == TransferPhase.ACTIVE && !reserved) {
            enter(TransferPhase.WAITING_FOR_ROOM, nowMillis);
        }
    }

    private void releaseRoom(Effects<StateEffect> out) {
        if (room == Room.RESERVED) {
            room = Room.NONE;
            out.add(new StateEffect.ReleaseRoom(id));
        }
    }

    private void enter(TransferPhase next, long nowMillis) {
        phase = next;
        progressAtMillis = nowMillis;
        slots.enter(id, next);
    }

    /** Room that is only asked for yet is released by {@link Transfers} when the answer comes. */
    void end(Effects<StateEffect> out) {
        slots.leave(id);
        releaseRoom(out);
    }

    TransferPhase phase() {
        return phase;
    }

    boolean mayOpenLegs() {
        return phase == TransferPhase.ACTIVE || phase == TransferPhase.WAITING_FOR_HOLDER && slots.mayAttempt();
    }

    boolean mayAsk() {
        return phase == TransferPhase.ACTIVE && (!needsRoom || room == Room.RESERVED);
    }

    /** Whether it waits for room and nothing is under way for it. */
    boolean isSuspended() {
        return phase == TransferPhase.WAITING_FOR_ROOM && room == Room.NONE;
    }
}
