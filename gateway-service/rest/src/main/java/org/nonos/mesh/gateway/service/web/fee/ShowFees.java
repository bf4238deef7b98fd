package org.nonos.mesh.gateway.service.web.fee;

import java.util.List;
import org.jspecify.annotations.Nullable;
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

@ApiEndpoint(summary = "what this node has earned and spent, who owes and is owed, and its bills; in units")
final class ShowFees {

    private final LayerCalls layers;

    ShowFees(LayerCalls layers) {
        this.layers = layers;
    }

    record EarningsJson(
            long fromMillis, long relaying, long seeding, long proofs, long spentOnCircuits, long spentOnProofs) {
        static EarningsJson of(EarningsView earnings) {
            return new EarningsJson(
                    earnings.getFromMillis(),
                    earnings.getRelaying(),
                    earnings.getSeeding(),
                    earnings.getProofs(),
                    earnings.getSpentOnCircuits(),
                    earnings.getSpentOnProofs());
        }
    }

    record AccountJson(
            String peer, long balance, long uncovered, long locked, long creditGiven, long creditGot, boolean linked) {
        static AccountJson of(AccountView account) {
            return new AccountJson(
                    Params.onion(account.getPeer()),
                    account.getBalance(),
                    account.getUncovered(),
                    account.getLocked(),
                    account.getCreditGiven(),
                    account.getCreditGot(),
                    account.getLinked());
        }
    }

    record FeesJson(
            boolean enabled,
            int lowestFare,
            int usualFare,
            long balance,
            long purse,
            EarningsJson total,
            List<EarningsJson> hours,
            List<AccountJson> accounts,
            int accountCount,
            long ringsClosed,
            long ringsFailed,
            long ringsPassed,
            List<BillJson> bills,
            @Nullable PriceJson price,
            boolean wallet) {
        static FeesJson of(StatementView statement) {
            return new FeesJson(
                    statement.getEnabled(),
                    statement.getLowestFare(),
                    statement.getUsualFare(),
                    statement.getBalance(),
                    statement.getPurse(),
                    EarningsJson.of(statement.getTotal()),
                    statement.getHoursList().stream().map(EarningsJson::of).toList(),
                    statement.getAccountsList().stream().map(AccountJson::of).toList(),
                    statement.getAccountCount(),
                    statement.getRingsClosed(),
                    statement.getRingsFailed(),
                    statement.getRingsPassed(),
                    statement.getBillsList().stream().map(BillJson::of).toList(),
                    PriceJson.of(statement),
                    statement.getWallet());
        }
    }

    @GetMapping("/fees")
    Mono<FeesJson> fees() {
        return layers.fees(FeesGrpc.FeesStub::statement, Empty.getDefaultInstance(), LayerCalls.PATIENT)
                .map(FeesJson::of);
    }
}
