package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import java.util.Locale;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.admin.capsule.TransferJsonBuilder;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.FetchFailure;
import org.nonos.mesh.local.state.TransferView;

/** Builds {@link TransferJson}. */
public final class TransferMapper {

    private TransferMapper() {}

    /** As the state layer tells of it. */
    public static TransferJson of(TransferView transfer) {
        boolean running = transfer.getState().equals("running");
        return new TransferJsonBuilder()
                .transferId(transfer.getTransferId())
                .capsuleId(Params.hex(transfer.getCapsuleId()))
                .state(transfer.getState())
                .doneBytes(transfer.getDoneBytes())
                .totalBytes(transfer.getTotalBytes())
                .readableBytes(transfer.getReadableBytes())
                .verifiedChunks(transfer.getVerifiedChunks())
                .rebuiltChunks(transfer.getRebuiltChunks())
                .refusedShards(transfer.getRefusedShards())
                .failure(transfer.getFailure().isEmpty() ? null : transfer.getFailure())
                .holders(transfer.getHoldersList().stream().map(Params::onion).toList())
                .startedAtMillis(transfer.getStartedAtMillis())
                .endedAtMillis(transfer.getEndedAtMillis() == 0 ? null : transfer.getEndedAtMillis())
                .anonymity(transfer.getAnonymity())
                .profile(transfer.getProfile().name().toLowerCase(Locale.ROOT))
                .legsWanted(transfer.getLegsWanted())
                .legs(transfer.getLegsList().stream()
                        .map(leg -> LegMapper.of(leg, running))
                        .toList())
                .path(transfer.getLegsList().stream()
                        .filter(leg -> leg.getPathCount() > 0)
                        .findFirst()
                        .map(leg ->
                                leg.getPathList().stream().map(Params::onion).toList())
                        .orElse(List.of()))
                .fare(transfer.getFare())
                .waitingFor(transfer.getWaitingFor().isEmpty() ? null : transfer.getWaitingFor())
                .reusedBytes(transfer.getReusedBytes())
                .servedBytes(transfer.getServedBytes())
                .patchBytes(transfer.getPatchBytes())
                .direct(transfer.getDirect())
                .checkedBytes(transfer.getCheckedBytes())
                .failureCode(transfer.getState().equals("failed") ? codeOf(transfer.getFailureCause()) : null)
                .build();
    }

    private static String codeOf(FetchFailure cause) {
        return switch (cause) {
            case FETCH_CANCELLED -> "cancelled";
            case NO_ROOM -> "room";
            case POSTPONED_FOR_TRAFFIC -> "traffic";
            case OTHER_FAILURE, UNRECOGNIZED -> "other";
        };
    }
}
