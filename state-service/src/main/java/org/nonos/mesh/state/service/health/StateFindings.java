package org.nonos.mesh.state.service.health;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.state.api.RecordRoom;
import org.nonos.mesh.state.api.StateEffect.Trouble;
import org.nonos.mesh.state.service.storage.ContentRoom;

/** The sentences that an operator reads about the state layer. */
public final class StateFindings {

    public static final Finding OVERLOADED = Finding.warning(
            "STATE-OVERLOADED",
            "Messages arrived faster than the state layer could process them, and some were dropped" + " or delayed.",
            "If this continues, give the node more processor time or a faster disk.");

    /** Until the node's identity is known, and while nothing gets signed. */
    public static final Finding NO_GATEWAY = Finding.warning(
            "STATE-NO-GATEWAY",
            "The state layer is waiting for the gateway, which holds the node's identity key.",
            "Start the gateway service of this node. The state layer then continues automatically.");

    private final Findings findings;
    private volatile @Nullable ContentRoom room;

    public StateFindings(Findings findings) {
        this.findings = findings;
    }

    /** With what the disk says now. */
    public Findings all() {
        ContentRoom watched = room;
        if (watched != null) {
            diskFull(watched);
        }
        return findings;
    }

    /** From now on the findings say when capsules have no room there. */
    public void watch(ContentRoom contentRoom) {
        room = contentRoom;
    }

    /** Returns the finding that stands while the layer reads its store. */
    public static Finding starting(String progress) {
        return Finding.critical(
                "STATE-STARTING",
                progress,
                "Wait until the start is complete. Until then, the node cannot publish, fetch or list capsules.");
    }

    public void waitingForGateway(boolean waits) {
        findings.when(waits, NO_GATEWAY);
    }

    public void proofsUnavailable(String sentence) {
        findings.raise(
                Finding.critical(
                        "STATE-PROOFS-UNAVAILABLE",
                        "Receipts can be neither made nor verified here: " + sentence,
                        "Run the node on a platform that the BLS12-381 library supports (Linux or macOS on x86-64 or arm64, Windows on x86-64)."));
    }

    public void noKeyForReceipts(boolean none) {
        findings.when(
                none,
                Finding.info(
                        "STATE-NO-CEREMONY-KEY",
                        "Groth16 is enabled, but this node has accepted no key so far, so its receipts use ring"
                                + " proofs instead.",
                        "Start a ceremony with \"mesh ceremony start\", or join one that \"mesh ceremony status\""
                                + " shows."));
    }

    private void diskFull(ContentRoom watched) {
        findings.when(
                watched.isFull(),
                Finding.critical(
                        "STATE-DISK-FULL",
                        "The disk with the state layer's data folder is full: capsules can be neither published nor"
                                + " fetched. "
                                + DiskRoom.text(watched.freeBytes().orElse(0)) + " are free, and "
                                + DiskRoom.text(watched.reserveBytes())
                                + " are kept free (mesh.state.storage.free-floor-bytes).",
                        "Free some disk space. No stored data has been lost, and this finding clears as soon as"
                                + " there is enough space."));
    }

    public void recordsDamaged(int count) {
        findings.when(
                count > 0,
                Finding.warning(
                        "STATE-RECORDS-DAMAGED",
                        Plurals.count(count, "record") + " in the state layer's store could not be read and "
                                + Plurals.form(count, "was", "were") + " left out.",
                        "Check the disk. The node fetches missing manifests and receipts from its peers automatically."));
    }

    public void recordRoom(RecordRoom room) {
        findings.when(
                room != RecordRoom.ALL,
                Finding.warning(
                        "STATE-RECORDS-NO-ROOM",
                        room == RecordRoom.OWN
                                ? "The disk is almost full, so this node accepts no new manifests, receipts or holder records from others."
                                : "The records of capsules take a tenth of the disk, so this node accepts new ones only from nodes that have"
                                        + " some trust or a verified address.",
                        "Free some space, or move the data folder to a larger disk. The node then fetches the missing records by itself."));
    }

    public void contentWaits(int capsules) {
        findings.when(
                capsules > 0,
                Finding.warning(
                        "STATE-RECORDS-LOST",
                        "The state layer's records were lost. The content of "
                                + Plurals.count(capsules, "capsule")
                                + " is still on disk, but it cannot be used yet.",
                        "Keep the node running and connected. Each capsule becomes available again once its"
                                + " manifest has arrived and its content has been verified. If files in state/content are"
                                + " still unused after several days, no node knows their capsules any more, and you may"
                                + " delete them."));
    }

    public void trouble(Trouble trouble, boolean stands) {
        findings.when(stands, of(trouble));
    }

    private static Finding of(Trouble trouble) {
        return switch (trouble) {
            case MANIFESTS_FULL ->
                Finding.info(
                        "STATE-MANIFESTS-FULL",
                        "The table of capsule manifests is full, so this node evicts the oldest manifests of the"
                                + " publishers that have the most.",
                        "No action is needed, because capsules that this node has published, holds or is"
                                + " fetching are kept. To list more capsules, raise mesh.state.limits.max-manifests.");
            case RECEIPTS_FULL ->
                Finding.info(
                        "STATE-RECEIPTS-FULL",
                        "The table of receipts is full. From the capsules that have the most receipts, this node"
                                + " evicts those that expire first.",
                        "No action is needed, because receipts that a manifest requires are kept. To keep more"
                                + " receipts, raise mesh.state.limits.max-receipts.");
            case CHUNK_DAMAGED ->
                Finding.warning(
                        "STATE-CHUNK-DAMAGED",
                        "A stored capsule is damaged. The node has stopped offering that capsule, and fetches the damaged"
                                + " chunks again.",
                        "The event chunk-damaged names the capsule. If no other node has a whole copy, publish the file"
                                + " again. Check the disk if this happens again.");
        };
    }
}
