package org.nonos.mesh.kit.gateway;

import com.google.protobuf.ByteString;
import java.util.Optional;
import org.nonos.mesh.local.gateway.CreditLimitView;
import org.nonos.mesh.local.gateway.FareCountView;
import org.nonos.mesh.local.gateway.FeeStanceView;
import org.nonos.mesh.local.shared.FareChoice;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.fee.Fares;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;

/** What layers tell each other about fares, in the local API's words and back. Numbers out of range are read as the nearest. */
public final class FeeViews {

    private FeeViews() {}

    public static FeeStanceView view(FeeStance stance) {
        return FeeStanceView.newBuilder()
                .setLowestFare(stance.lowestFare())
                .setUsualFare(stance.usualFare())
                .build();
    }

    public static FeeStance stance(FeeStanceView view) {
        return new FeeStance(fare(view.getLowestFare()), fare(view.getUsualFare()));
    }

    public static CreditLimitView view(CreditLimit limit) {
        return CreditLimitView.newBuilder()
                .setPeer(ByteString.copyFrom(limit.peer().toArray()))
                .setMayEarn(limit.mayEarn())
                .setMayOwe(limit.mayOwe())
                .setMark(limit.mark())
                .build();
    }

    /** Empty where it names no node. */
    public static Optional<CreditLimit> limit(CreditLimitView view) {
        return NodeId.decode(view.getPeer().toByteArray())
                .asOptional()
                .map(peer -> new CreditLimit(peer, view.getMayEarn(), view.getMayOwe(), view.getMark()));
    }

    public static FareCountView view(FareCount count) {
        return FareCountView.newBuilder()
                .setPeer(ByteString.copyFrom(count.peer().toArray()))
                .setEarned(count.earned())
                .setSeeded(count.seeded())
                .setOwed(count.owed())
                .setSpent(count.spent())
                .setMark(count.mark())
                .setCongested(count.congested())
                .build();
    }

    static FareCount count(FareCountView view) {
        return new FareCount(
                NodeId.of(view.getPeer().toByteArray()),
                view.getEarned(),
                view.getSeeded(),
                view.getOwed(),
                view.getSpent(),
                view.getMark(),
                view.getCongested());
    }

    public static FareChoice view(FareOrder order) {
        FareChoice.Builder view = FareChoice.newBuilder().setBudget(order.budget());
        if (order.fare() != FareOrder.USUAL_FARE) {
            view.setFare(order.fare());
        }
        if (order.atMostUnits() != FareOrder.NO_LIMIT) {
            view.setAtMostUnits(order.atMostUnits());
        }
        return view.build();
    }

    /** {@link FareOrder#USUAL} of an empty one. */
    public static FareOrder order(FareChoice view) {
        return new FareOrder(
                view.hasFare() ? fare(view.getFare()) : FareOrder.USUAL_FARE,
                view.hasAtMostUnits() ? Math.max(0, view.getAtMostUnits()) : FareOrder.NO_LIMIT,
                view.getBudget());
    }

    private static int fare(int number) {
        return Math.clamp(number, 0, Fares.HIGHEST);
    }
}
