package org.nonos.mesh.admin.capsule;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * A fetch.
 *
 * @param state running, done or failed
 * @param readableBytes content that may be read already, from the beginning
 * @param failure a sentence, or null
 * @param endedAtMillis null while it runs
 * @param anonymity says "2 of 3 legs" when there are fewer than wanted, and explains a wait for a path
 * @param path of the first leg
 * @param fare {@code fare N} or {@code free}, optionally followed by a colon and a reason; empty while unknown
 * @param waitingFor slot, holder, room or path; null unless it waits
 * @param reusedBytes content that was copied from a previous version instead of being fetched
 * @param servedBytes content that this node served to others during the fetch
 * @param patchBytes the size of the patches that are fetched instead of the capsule, or 0
 * @param direct whether the fetch skips the relays where it can
 * @param checkedBytes grows while the fetch checks or searches stored content, and is otherwise 0
 * @param failureCode is cancelled, room, traffic or other, and null unless the fetch has failed; after a restart it is other
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false, publicBuilderConstructors = true, useUnmodifiableCollections = true)
public record TransferJson(
        String transferId,
        String capsuleId,
        String state,
        long doneBytes,
        long totalBytes,
        long readableBytes,
        int verifiedChunks,
        int rebuiltChunks,
        int refusedShards,
        @Nullable String failure,
        List<String> holders,
        long startedAtMillis,
        @Nullable Long endedAtMillis,
        String anonymity,
        String profile,
        int legsWanted,
        List<LegJson> legs,
        List<String> path,
        String fare,
        @Nullable String waitingFor,
        long reusedBytes,
        long servedBytes,
        long patchBytes,
        boolean direct,
        long checkedBytes,
        @Nullable String failureCode) {

    private static final Pattern PAID = Pattern.compile("fare (\\d)\\b");

    /** The priority class in {@link #fare}; 0 for free traffic, and while it is unknown. */
    public int paidFare() {
        Matcher paid = PAID.matcher(fare);
        return paid.lookingAt() ? Integer.parseInt(paid.group(1)) : 0;
    }

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        RUNNING,
        DONE,
        FAILED,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }

    /** The values of {@code waitingFor}; {@code UNKNOWN} stands for any other. */
    public enum WaitingFor {
        SLOT,
        HOLDER,
        ROOM,
        PATH,
        UNKNOWN
    }

    public WaitingFor knownWaitingFor() {
        return JsonEnums.parse(waitingFor, WaitingFor.UNKNOWN);
    }
}
