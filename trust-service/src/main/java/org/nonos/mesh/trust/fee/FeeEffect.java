package org.nonos.mesh.trust.fee;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Signing;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;

/** What the {@link FeeCore} wants done, in order. */
public sealed interface FeeEffect {

    record Persist(List<Write> writes) implements FeeEffect, Durable {}

    record Reply<A>(Ask<A> to, A answer) implements FeeEffect, Answered<A> {}

    record Send(NodeId peer, FeeMessage message) implements FeeEffect {}

    record Sign(Cheque.Statement statement) implements FeeEffect, Signing<FeeInput> {
        @Override
        public FeeInput signedBy(Signer signer) {
            return new FeeInput.Signed(statement.creditor, Optional.of(statement.signedBy(signer)));
        }

        @Override
        public FeeInput unsigned() {
            return new FeeInput.Signed(statement.creditor, Optional.empty());
        }
    }

    /** To the forwarding plane, routing and discovery. */
    record TellStance(FeeStance stance) implements FeeEffect {}

    /** To the forwarding plane. */
    record Limit(CreditLimit limit) implements FeeEffect {}

    /** The bill's state says what for: a request, a payment or a check. The same may be asked again. */
    record AskWallet(Bill bill) implements FeeEffect {}

    /** The peer sent what no honest node sends. */
    record Penalise(NodeId peer, String reason, int weight) implements FeeEffect {}

    /** To be counted. */
    record Refused(String reason) implements FeeEffect {}
}
