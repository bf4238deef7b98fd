package org.nonos.mesh.gateway.service.web.capsule;

import java.util.List;
import java.util.Locale;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.state.TransferView;

/** Builds {@link TransferJson}. */
public final class TransferMapper {

    private TransferMapper() {}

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
                transfer.getFailure().isEmpty() ? null : transfer.getFailure(),
                transfer.getHoldersList().stream().map(Params::onion).toList(),
                transfer.getStartedAtMillis(),
                transfer.getEndedAtMillis() == 0 ? null : transfer.getEndedAtMillis(),
                transfer.getAnonymity(),
                transfer.getProfile().name().toLowerCase(Locale.ROOT),
                transfer.getLegsWanted(),
                transfer.getLegsList().stream()
                        .map(leg -> LegMapper.of(leg, running))
                        .toList(),
                transfer.getLegsList().stream()
                        .filter(leg -> leg.getPathCount() > 0)
                        .findFirst()
                        .map(leg ->
                                leg.getPathList().stream().map(Params::onion).toList())
                        .orElse(List.of()),
                transfer.getFare(),
                transfer.getWaitingFor().isEmpty() ? null : transfer.getWaitingFor(),
                transfer.getReusedBytes(),
                transfer.getServedBytes(),
                transfer.getPatchBytes(),
                transfer.getDirect(),
                transfer.getCheckedBytes());
    }
}
