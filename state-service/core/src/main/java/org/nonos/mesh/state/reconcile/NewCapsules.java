package org.nonos.mesh.state.reconcile;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.intake.RecordIntake;
import org.nonos.mesh.state.intake.RecordIntake.Result;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.GetAbout;
import org.nonos.mesh.state.message.StreamMessage.GetCompanions;
import org.nonos.mesh.state.message.StreamMessage.Records;

/**
 * Asks for the holder records and receipts of the manifests that a reconciliation has brought. A manifest that is so old that only an offer
 * keeps it waits here for its capsule's offers.
 */
final class NewCapsules {

    /** All holders are asked for of this many new capsules, one request each. Of the others, one holder is enough. */
    private static final int MAX_HOLDER_QUESTIONS = 32;

    private final RecordIntake intake;
    private final Deque<Bytes32> companionsWanted = new ArrayDeque<>();
    private final Deque<Bytes32> holdersWanted = new ArrayDeque<>();
    private final Map<Bytes32, Manifest> unoffered = new HashMap<>();
    private int holderQuestions;
    private int openRequests;

    NewCapsules(RecordIntake intake) {
        this.intake = intake;
    }

    void add(Manifest manifest, Result result) {
        if (result == Result.UNOFFERED) {
            companionsWanted.add(manifest.capsuleId());
            unoffered.put(manifest.capsuleId(), manifest);
        } else if (result == Result.NEW) {
            companionsWanted.add(manifest.capsuleId());
            intake.expectHolder(manifest);
            if (holderQuestions < MAX_HOLDER_QUESTIONS) {
                holderQuestions++;
                holdersWanted.add(manifest.capsuleId());
            }
        }
    }

    boolean expectsCompanions() {
        return openRequests > 0 || !companionsWanted.isEmpty();
    }

    /** @param moreToCome whether to wait until a request is full */
    @Nullable
    StreamMessage next(int request, boolean moreToCome) {
        if (!holdersWanted.isEmpty()) {
            return new GetAbout(request, Records.HOLDERS, holdersWanted.remove());
        }
        if (companionsWanted.size() < (moreToCome ? StreamCodec.MAX_ACCOMPANIED : 1)) {
            return null;
        }
        openRequests++;
        return new GetCompanions(
                request,
                Stream.generate(companionsWanted::remove)
                        .limit(Math.min(companionsWanted.size(), StreamCodec.MAX_ACCOMPANIED))
                        .toList());
    }

    /** Is called once the holder records of a reply are stored, and returns how many waiting manifests were kept because of them. */
    int answered(StreamMessage request, Effects<StateEffect> out) {
        return switch (request) {
            case GetCompanions(int _, List<Bytes32> capsuleIds) -> {
                openRequests--;
                int kept = 0;
                for (Bytes32 capsuleId : capsuleIds) {
                    kept += retry(capsuleId, out) ? 1 : 0;
                }
                yield kept;
            }
            case GetAbout(int _, Records _, Bytes32 capsuleId) -> {
                Manifest manifest = unoffered.remove(capsuleId);
                yield manifest != null && intake.manifestWithOffers(manifest, out) == Result.NEW ? 1 : 0;
            }
            default -> 0;
        };
    }

    /** If one holder record has not been enough, all of them are asked for. */
    private boolean retry(Bytes32 capsuleId, Effects<StateEffect> out) {
        Manifest manifest = unoffered.get(capsuleId);
        Result result = manifest == null ? Result.KNOWN : intake.manifest(manifest, out);
        if (result == Result.UNOFFERED) {
            holdersWanted.add(capsuleId);
        } else {
            unoffered.remove(capsuleId);
        }
        return result == Result.NEW;
    }
}
