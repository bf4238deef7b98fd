package org.nonos.mesh.state.service.health;

import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.state.api.StateEffect.Trouble;
import org.nonos.mesh.state.service.storage.ContentRoom;

/** The sentences that an operator reads about the state layer. */
public final class StateFindings {

    public static final Finding OVERLOADED = Finding.warning(
            "STATE-OVERLOADED",
            "Inputs came faster than the state layer could take them; some were dropped or came late.",
            "If it lasts, give the node more processor time or a faster disk.");

    /** Until the node's identity is known, and while nothing gets signed. */
    public static final Finding NO_GATEWAY = Finding.warning(
            "STATE-NO-GATEWAY",
            "The state layer waits for the gateway, which keeps the node's identity.",
            "Start the gateway service of this node; the state layer goes on by itself.");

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
                        "Groth16 is on and this node has accepted no key yet: its receipts use the ring system.",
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
                                + DiskRoom.text(watched.reserveBytes()) + " are kept for the node's records.",
                        "Free some space; nothing stored is lost, and this finding goes once there is room."));
    }

    public void recordsDamaged(int count) {
        findings.when(
                count > 0,
                Finding.warning(
                        "STATE-RECORDS-DAMAGED",
                        count + " records in the state layer's store could not be read and were left out.",
                        "Peers bring manifests and receipts again by themselves; check the disk."));
    }

    public void contentWaits(int capsules) {
        findings.when(
                capsules > 0,
                Finding.warning(
                        "STATE-RECORDS-LOST",
                        "The state layer's records were lost; the content of "
                                + (capsules == 1 ? "one capsule" : capsules + " capsules")
                                + " lies in its folder and does not count yet.",
                        "Keep the node running and linked to others: each capsule counts again once its manifest is"
                                + " known and its content checked. Files in state/content that still wait after days are"
                                + " of capsules that nobody knows any more, and may be deleted."));
    }

    public void trouble(Trouble trouble, boolean stands) {
        findings.when(stands, of(trouble));
    }

    private static Finding of(Trouble trouble) {
        return switch (trouble) {
            case MANIFESTS_FULL ->
                Finding.info(
                        "STATE-MANIFESTS-FULL",
                        "The mesh has more manifests than this node keeps: of the publishers with most, the oldest"
                                + " are evicted.",
                        "Nothing need be done: what this node published, holds or fetches stays. To know more"
                                + " capsules, raise mesh.state.limits.max-manifests.");
            case RECEIPTS_FULL ->
                Finding.info(
                        "STATE-RECEIPTS-FULL",
                        "The mesh has more receipts than this node keeps: of the capsules with most, those that expire"
                                + " first are evicted.",
                        "Nothing need be done: what a manifest requires stays. To keep more, raise"
                                + " mesh.state.limits.max-receipts.");
            case CHUNK_DAMAGED ->
                Finding.warning(
                        "STATE-CHUNK-DAMAGED",
                        "A stored chunk no longer has the content that the manifest says; it is not served, and"
                                + " fetched again.",
                        "Check the disk if this comes back; the finding goes when the capsule is whole again.");
        };
    }
}
