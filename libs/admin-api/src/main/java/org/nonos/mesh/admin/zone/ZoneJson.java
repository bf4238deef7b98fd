package org.nonos.mesh.admin.zone;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * A zone that this node owns.
 *
 * @param zoneId {@code zone:} and a hash, which gives no access
 * @param name null for a plain share, which is not renewed
 * @param link begins with {@code mesh:}, or with {@code https:} after {@link ZoneApi#enableWeb}
 * @param version {@code EPOCH.REVISION}
 * @param state placing, mirrored, local (readable only while this node runs), labels (no files),
 *     unavailable, expired, withdrawn, or waiting (readers get the version before, until a mirror takes this one)
 * @param entries files and folders
 * @param addedBytes what the last version added to the stored packs
 * @param retainedBytes earlier versions of changed files that readers can still decrypt
 * @param mirrors the nodes that had this version at the last check
 * @param directories how many nodes took the head
 * @param sentBytes of {@code totalBytes}, to the mirror that is being uploaded to
 * @param warnings sentences, such as why a mirror refused
 * @param bareLink the link without contacts, which names no address
 * @param reach from where {@code link} can be read: internet, ipv6, overlay, local, or mesh (by its nodes only)
 * @param anonymity a sentence on who sees the owner and the readers
 * @param title what the files were called; empty if unknown
 * @param checkedAtMillis when {@code mirrors} was last checked; 0 if unknown
 * @param changes only in the answer to a share
 * @param incomplete whether a mirror may still serve files that were withdrawn or purged, or the mirror for browsers lacks this
 *     version, or, in the answer to {@link ZoneApi#setLabel}, the node has not yet protected the labelled capsules from
 *     removal; {@code warnings} then says which
 * @param undelivered whether this version has or changes labels, and no other node is known to have it yet; the node keeps
 *     trying while it runs
 * @param lastsUntilMillis when the zone expires at other nodes unless this node reaches them again; 0 if none of them is known to
 *     have it, or if it is withdrawn
 * @param labelHolders for each label that names a capsule, who offers that capsule: here (this node), others, none, or unheard
 *     (no offer is known, but the node has not been connected for long enough to be sure)
 * @param created whether {@link ZoneApi#setLabel} has just created the zone, so that no follower knows it; false in other answers
 * @param patchProblem says why {@link ZoneApi#setLabel} could not make a patch, and is otherwise null
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false, publicBuilderConstructors = true, useUnmodifiableCollections = true)
public record ZoneJson(
        String zoneId,
        @Nullable String name,
        String link,
        String version,
        String state,
        long expiresAtMillis,
        int entries,
        long bytes,
        long addedBytes,
        long retainedBytes,
        int wantedCopies,
        List<String> mirrors,
        int directories,
        long sentBytes,
        long totalBytes,
        boolean hasRootKey,
        Map<String, String> labels,
        List<String> warnings,
        String bareLink,
        String reach,
        String anonymity,
        String title,
        long checkedAtMillis,
        @Nullable ChangesJson changes,
        boolean incomplete,
        boolean undelivered,
        long lastsUntilMillis,
        Map<String, String> labelHolders,
        boolean created,
        @Nullable String patchProblem) {

    @Override
    public String toString() {
        return "ZoneJson[" + state + "]";
    }

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        PLACING,
        MIRRORED,
        LOCAL,
        LABELS,
        UNAVAILABLE,
        EXPIRED,
        WITHDRAWN,
        WAITING,
        UNKNOWN
    }

    /** Whether {@code link} also opens in a browser without a node. */
    public boolean opensInBrowsers() {
        return link.startsWith("https:");
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
