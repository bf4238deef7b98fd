package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.TransferView;

/**
 * A fetch.
 *
 * @param readableBytes content that may be read already, from the beginning
 * @param endedAtMillis null while it runs
 * @param path of the first leg that has one
 * @param fare what its circuits pay, or why they go free, for people; empty while unknown
 * @param waitingFor slot, holder or room; null unless it waits
 */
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
        @Nullable String waitingFor) {

    /** As the state layer tells of it. */
    public static TransferJson of(TransferView transfer) {
        boolean running = transfer.getState().equals("running");
        return new TransferJson(
                transfer.getTransferId(),
                Params.hex(transfer.getCapsuleId()),
                transfer.getState(),
                transfer.getDoneBytes(),
                transfer.getTotalBytes(),
                transfer.getReadableBytes(),
                transfer.getVerifiedChunks(),
                transfer.getRebuiltChunks(),
                transfer.getRefusedShards(),
                transfer.getFailure().isEmpty() ? null : FetchFailure.sentence(transfer.getFailure()),
                transfer.getHoldersList().stream().map(Params::onion).toList(),
                transfer.getStartedAtMillis(),
                transfer.getEndedAtMillis() == 0 ? null : transfer.getEndedAtMillis(),
                transfer.getAnonymity(),
                transfer.getProfile().name().toLowerCase(Locale.ROOT),
                transfer.getLegsWanted(),
                transfer.getLegsList().stream()
                        .map(leg -> LegJson.of(leg, running))
                        .toList(),
                transfer.getLegsList().stream()
                        .filter(leg -> leg.getPathCount() > 0)
                        .findFirst()
                        .map(leg ->
                                leg.getPathList().stream().map(Params::onion).toList())
                        .orElse(List.of()),
                transfer.getFare(),
                transfer.getWaitingFor().isEmpty() ? null : transfer.getWaitingFor());
    }
}
