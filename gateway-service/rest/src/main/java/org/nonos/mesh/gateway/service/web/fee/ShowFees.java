package org.nonos.mesh.gateway.service.web.fee;

import org.nonos.mesh.admin.fee.AccountJson;
import org.nonos.mesh.admin.fee.EarningsJson;
import org.nonos.mesh.admin.fee.FeesJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.fees.AccountView;
import org.nonos.mesh.local.fees.EarningsView;
import org.nonos.mesh.local.fees.FeesGrpc;
import org.nonos.mesh.local.fees.StatementView;
import org.nonos.mesh.local.shared.Empty;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Returns what this node has earned and spent, its balance with each peer, and its bills."
                + " Amounts are in units.")
final class ShowFees {

    private final LayerCalls layers;

    ShowFees(LayerCalls layers) {
        this.layers = layers;
    }

    static EarningsJson toEarnings(EarningsView earnings) {
        return new EarningsJson(
                earnings.getFromMillis(),
                earnings.getRelaying(),
                earnings.getSeeding(),
                earnings.getProofs(),
                earnings.getSpentOnCircuits(),
                earnings.getSpentOnProofs());
    }

    static AccountJson toAccount(AccountView account) {
        return new AccountJson(
                Params.onion(account.getPeer()),
                account.getBalance(),
                account.getUncovered(),
                account.getLocked(),
                account.getCreditGiven(),
                account.getCreditGot(),
                account.getLinked());
    }

    static FeesJson toFees(StatementView statement) {
        return new FeesJson(
                statement.getEnabled(),
                statement.getLowestFare(),
                statement.getUsualFare(),
                statement.getBalance(),
                statement.getPurse(),
                toEarnings(statement.getTotal()),
                statement.getHoursList().stream().map(ShowFees::toEarnings).toList(),
                statement.getAccountsList().stream().map(ShowFees::toAccount).toList(),
                statement.getAccountCount(),
                statement.getRingsClosed(),
                statement.getRingsFailed(),
                statement.getRingsPassed(),
                statement.getBillsList().stream().map(BillMapper::of).toList(),
                PriceMapper.of(statement),
                statement.getWallet());
    }

    @GetMapping("/fees")
    Mono<FeesJson> fees() {
        return layers.fees(FeesGrpc.FeesStub::statement, Empty.getDefaultInstance(), LayerCalls.PATIENT)
                .map(ShowFees::toFees);
    }
}
