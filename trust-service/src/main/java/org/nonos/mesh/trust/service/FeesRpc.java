package org.nonos.mesh.trust.service;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import org.nonos.mesh.kit.local.LayerRefusal;
import org.nonos.mesh.kit.local.ListParts;
import org.nonos.mesh.local.fees.AccountView;
import org.nonos.mesh.local.fees.BillRequest;
import org.nonos.mesh.local.fees.BillView;
import org.nonos.mesh.local.fees.EarningsView;
import org.nonos.mesh.local.fees.FeesGrpc;
import org.nonos.mesh.local.fees.MakeBillRequest;
import org.nonos.mesh.local.fees.PriceView;
import org.nonos.mesh.local.fees.StatementView;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.trust.TrustLayerInput;
import org.nonos.mesh.trust.fee.Bill;
import org.nonos.mesh.trust.fee.BillId;
import org.nonos.mesh.trust.fee.Earned;
import org.nonos.mesh.trust.fee.FeeInput;
import org.nonos.mesh.trust.fee.FeeSettings;
import org.nonos.mesh.trust.fee.FeeStatement;

/** The accounts, for the operator. */
final class FeesRpc extends FeesGrpc.FeesImplBase {

    private final TrustRuntime runtime;
    private final Optional<FeeSettings.Settlement> settlement;

    FeesRpc(TrustRuntime runtime, FeeSettings settings) {
        this.runtime = runtime;
        this.settlement = settings.settlement();
    }

    @Override
    public void statement(Empty request, StreamObserver<StatementView> call) {
        StreamObserver<StatementView> answer = ListParts.sender(call);
        runtime.ask(TrustLayerInput.AskFees::new, answer, statement -> TrustRpc.complete(answer, view(statement)));
    }

    @Override
    public void makeBill(MakeBillRequest request, StreamObserver<BillView> answer) {
        order(NodeId.decode(request.getPeer().toByteArray()), FeeInput.MakeBill::new, answer);
    }

    @Override
    public void payBill(BillRequest request, StreamObserver<BillView> answer) {
        order(BillId.of(request.getBillId().toByteArray()), FeeInput.PayBill::new, answer);
    }

    @Override
    public void markPaid(BillRequest request, StreamObserver<BillView> answer) {
        order(BillId.of(request.getBillId().toByteArray()), FeeInput.MarkPaid::new, answer);
    }

    private <T> void order(
            Decoded<T> subject, BiFunction<T, Ask<Decoded<Bill>>, FeeInput> input, StreamObserver<BillView> answer) {
        if (!(subject instanceof Decoded.Ok<T>(T named))) {
            answer.onError(Status.INVALID_ARGUMENT
                    .withDescription("A node's id has 32 bytes, a bill's 16.")
                    .asRuntimeException());
            return;
        }
        runtime.<Decoded<Bill>>ask(ask -> new TrustLayerInput.Fees(input.apply(named, ask)), answer, outcome -> {
            switch (outcome) {
                case Decoded.Ok<Bill>(Bill bill) -> TrustRpc.complete(answer, view(bill));
                case Decoded.Refused<Bill>(String code, String sentence) ->
                    answer.onError(new LayerRefusal(code, sentence)
                            .as(code.equals("unknown-bill") ? Status.NOT_FOUND : Status.FAILED_PRECONDITION));
            }
        });
    }

    private StatementView view(FeeStatement statement) {
        StatementView.Builder view = StatementView.newBuilder()
                .setEnabled(statement.stance().isOn())
                .setLowestFare(statement.stance().lowestFare())
                .setUsualFare(statement.stance().usualFare())
                .setBalance(statement.balance())
                .setPurse(statement.purse())
                .setTotal(view(0, statement.total()))
                .setAccountCount(statement.accountCount())
                .setRingsClosed(statement.rings().closed())
                .setRingsFailed(statement.rings().failed())
                .setRingsPassed(statement.rings().passed());
        statement.hours().forEach((hour, earned) -> view.addHours(view(hour, earned)));
        statement.accounts().forEach(account -> view.addAccounts(view(account)));
        statement.bills().forEach(bill -> view.addBills(view(bill)));
        settlement.ifPresent(own -> view.setWallet(own.hasWallet())
                .setPrice(PriceView.newBuilder()
                        .setMethod(own.price().method())
                        .setCurrency(own.price().currency())
                        .setAmount(own.price().amount())));
        return view.build();
    }

    private static EarningsView view(long fromMillis, Earned earned) {
        return EarningsView.newBuilder()
                .setFromMillis(fromMillis)
                .setRelaying(earned.relaying())
                .setSeeding(earned.seeding())
                .setProofs(earned.proofs())
                .setSpentOnCircuits(earned.spentOnCircuits())
                .setSpentOnProofs(earned.spentOnProofs())
                .build();
    }

    private static AccountView view(FeeStatement.PeerAccount account) {
        return AccountView.newBuilder()
                .setPeer(ByteString.copyFrom(account.peer().toArray()))
                .setBalance(account.balance())
                .setUncovered(account.uncovered())
                .setLocked(account.locked())
                .setCreditGiven(account.creditGiven())
                .setCreditGot(account.creditGot())
                .setLinked(account.linked())
                .build();
    }

    private static BillView view(Bill bill) {
        return BillView.newBuilder()
                .setBillId(ByteString.copyFrom(bill.id().toArray()))
                .setPeer(ByteString.copyFrom(bill.peer().toArray()))
                .setIncoming(bill.incoming())
                .setState(bill.state().name().toLowerCase(Locale.ROOT))
                .setUnits(bill.units())
                .setAmount(bill.amount())
                .setMethod(bill.price().method())
                .setCurrency(bill.price().currency())
                .setRequest(bill.request())
                .setMadeAtMillis(bill.madeAtMillis())
                .build();
    }
}
