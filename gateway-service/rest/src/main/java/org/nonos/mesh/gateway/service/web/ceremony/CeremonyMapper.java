package org.nonos.mesh.gateway.service.web.ceremony;

import org.nonos.mesh.admin.ceremony.CeremonyJson;
import org.nonos.mesh.admin.ceremony.ContributionJson;
import org.nonos.mesh.admin.ceremony.TurnJson;
import org.nonos.mesh.admin.ceremony.WorkJson;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.ceremony.CeremonyContribution;
import org.nonos.mesh.local.ceremony.CeremonyTurn;
import org.nonos.mesh.local.ceremony.CeremonyView;
import org.nonos.mesh.local.ceremony.CeremonyWork;

/** Builds {@link CeremonyJson}. */
final class CeremonyMapper {

    private CeremonyMapper() {}

    static CeremonyJson of(CeremonyView view) {
        return new CeremonyJson(
                Params.hex(view.getCeremonyId()),
                view.getCircuit(),
                Params.hex(view.getCircuitId()),
                view.getLogSize(),
                Params.onion(view.getStarter()),
                view.getParticipantsList().stream().map(Params::onion).toList(),
                view.getCyclesPerTurn(),
                view.getState(),
                view.getContributionsList().stream()
                        .map(CeremonyMapper::toContribution)
                        .toList(),
                view.hasTurn() ? toTurn(view.getTurn()) : null,
                view.getVerifies(),
                view.getContributes(),
                view.getNext(),
                view.hasWork() ? toWork(view.getWork()) : null,
                view.getKeyId().isEmpty() ? null : Params.hex(view.getKeyId()));
    }

    static ContributionJson toContribution(CeremonyContribution made) {
        return new ContributionJson(
                made.getTurn() + 1,
                made.getPhase(),
                Params.onion(made.getContributor()),
                Params.hex(made.getCapsuleId()),
                made.getCycle());
    }

    static TurnJson toTurn(CeremonyTurn turn) {
        return new TurnJson(
                turn.getNumber() + 1,
                turn.getPhase(),
                Params.onion(turn.getParticipant()),
                turn.getLastCycle(),
                turn.getOwn());
    }

    static WorkJson toWork(CeremonyWork work) {
        return new WorkJson(work.getStage(), work.getDone(), work.getTotal());
    }
}
