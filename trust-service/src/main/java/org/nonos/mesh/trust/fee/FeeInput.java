package org.nonos.mesh.trust.fee;

import java.util.Optional;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Decoded;

/** What goes into the {@link FeeCore}. */
public sealed interface FeeInput {

    /** The gateway is there, has no links that were told before, and knows nothing of fees. */
    record Attached(NodeId self) implements FeeInput {}

    record LinkUp(NodeId peer) implements FeeInput {}

    record LinkDown(NodeId peer) implements FeeInput {}

    /** The gateway is away. */
    record Detached() implements FeeInput {}

    /** One of the numbers of {@link FeeMessage#isOne}. */
    record FrameIn(NodeId peer, int message, byte[] payload) implements FeeInput {}

    /** From the forwarding plane. */
    record Counted(FareCount count) implements FeeInput {}

    /** The peer's score may have moved. */
    record Scored(NodeId peer) implements FeeInput {}

    /** The peer was the first with so many receipts that verified. */
    record Brought(NodeId peer, int receipts) implements FeeInput {}

    /** Answers {@link FeeEffect.Sign}; empty when the signer did not. */
    record Signed(NodeId creditor, Optional<Cheque> cheque) implements FeeInput {}

    /** Answers {@link FeeEffect.AskWallet}, always. */
    record WalletAnswered(Bill asked, WalletAnswer answer) implements FeeInput {}

    record AskStatement(Ask<FeeStatement> ask) implements FeeInput {}

    /** What the operator wants done. A refusal's detail is a sentence for the operator, here and below. */
    record MakeBill(NodeId peer, Ask<Decoded<Bill>> ask) implements FeeInput {}

    record PayBill(BillId bill, Ask<Decoded<Bill>> ask) implements FeeInput {}

    record MarkPaid(BillId bill, Ask<Decoded<Bill>> ask) implements FeeInput {}

    /** About once a second. */
    record Tick() implements FeeInput {}
}
