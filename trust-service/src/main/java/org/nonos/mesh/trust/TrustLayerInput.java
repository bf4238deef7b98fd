package org.nonos.mesh.trust;

import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.trust.fee.FeeInput;
import org.nonos.mesh.trust.fee.FeeStatement;

/** What goes into the {@link TrustLayer}: an input of the trust core, or one for the accounts alone. */
public sealed interface TrustLayerInput permits TrustInput, TrustLayerInput.Fees, TrustLayerInput.AskFees {

    /** For the accounts, from the gateway, gossip, the signer or the wallet. */
    record Fees(FeeInput input) implements TrustLayerInput {}

    record AskFees(Ask<FeeStatement> ask) implements TrustLayerInput, Question {}
}
