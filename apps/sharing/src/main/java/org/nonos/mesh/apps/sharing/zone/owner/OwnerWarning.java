package org.nonos.mesh.apps.sharing.zone.owner;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.Plurals;

/**
 * Something that the owner of a zone should know. The protocol decides by the kind, and only people read the sentence.
 *
 * @param subject the mirror, version, date or cause that the sentence names; it is empty for kinds that name nothing
 */
public record OwnerWarning(Kind kind, String subject) {
    /** The kinds of warnings. */
    public enum Kind {
        MIRROR_ABSENT,
        MIRROR_FULL,
        MIRROR_STORAGE_FAILED,
        MIRROR_REFUSES,
        KEY_NOT_KEPT,
        WEB_MIRROR_BEHIND,
        PURGE_UNCONFIRMED,
        WITHDRAWAL_UNCONFIRMED,
        NO_DIRECTORY,
        LABELS_UNDELIVERED,
        RENEWAL_UNDELIVERED,
        UPDATE_WAITS,
        FILES_LOST,
        HOSTING_LIMIT,
        COPY_DAMAGED,
        SERVICE_UNREACHABLE,
        REPLACED,
        FAILED
    }

    OwnerWarning(Kind kind) {
        this(kind, "");
    }

    OwnerWarning(Kind kind, NodeId mirror) {
        this(kind, mirror.shortName());
    }

    /** Returns whether a link shows other files than its owner intends, or may do so. */
    public boolean leavesChangeIncomplete() {
        return kind == Kind.WEB_MIRROR_BEHIND || kind == Kind.PURGE_UNCONFIRMED || kind == Kind.WITHDRAWAL_UNCONFIRMED;
    }

    public String sentence() {
        return switch (kind) {
            case MIRROR_ABSENT -> "The mirror " + subject + " cannot be reached; this node tries again while it runs.";
            case MIRROR_FULL ->
                "The mirror " + subject + " is full; withdraw something, or ask its operator for a larger quota.";
            case MIRROR_STORAGE_FAILED ->
                "The mirror " + subject
                        + " cannot write to its disk, which is full, read-only or broken. A larger quota would not help; tell its operator.";
            case MIRROR_REFUSES -> "The mirror " + subject + " refuses this zone; its ticket may be revoked.";
            case KEY_NOT_KEPT ->
                "The mirror " + subject
                        + " has not stored this zone's key, so mesh zone recover cannot get the key from there. Make a new backup; if you have replaced your ticket, ask the operator to revoke the earlier one.";
            case WEB_MIRROR_BEHIND ->
                "The mirror " + subject
                        + " serves this link to browsers, but it has not confirmed that it has this version. Until it does, browsers get an error or an earlier version.";
            case PURGE_UNCONFIRMED ->
                "Not every mirror has confirmed the update with --fresh, so readers may still get the removed files"
                        + awaited();
            case WITHDRAWAL_UNCONFIRMED -> "Not every mirror has confirmed, so the link may still work" + awaited();
            case NO_DIRECTORY ->
                "None of the nodes where readers look up this link has accepted this change yet; this"
                        + " node tries again while it runs.";
            case LABELS_UNDELIVERED ->
                "No other node has this version of the zone yet, so readers and followers do not see what it changes."
                        + " This node tries again while it runs; check its connections with mesh status, and whether its peers' disks are full.";
            case RENEWAL_UNDELIVERED ->
                "No other node has a recent renewal of this zone, so its last day for readers and followers is "
                        + subject
                        + ". Keep this node running, and check its connections and its clock with mesh status.";
            case UPDATE_WAITS ->
                "No mirror has this update yet, so readers still get version " + subject
                        + "; this node tries again while it runs. With --copies 0 it serves the files itself.";
            case FILES_LOST -> "Neither this node nor a mirror that answers has the files; share them again.";
            case HOSTING_LIMIT ->
                "This node serves " + Plurals.count(Long.parseLong(subject), "zone")
                        + " itself, and can take no more; use a mirror, or withdraw one.";
            case COPY_DAMAGED ->
                "A part of this node's copy cannot be read; check the disk, and share the files again.";
            case SERVICE_UNREACHABLE -> "No other node can reach this one yet; the link works once one can.";
            case REPLACED -> "A later change has replaced this one.";
            case FAILED -> subject;
        };
    }

    private String awaited() {
        return "; this node tries again while it runs."
                + (subject.isEmpty() ? "" : " It is waiting for " + subject + ".");
    }
}
