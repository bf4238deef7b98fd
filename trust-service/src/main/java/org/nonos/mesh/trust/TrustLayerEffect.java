package org.nonos.mesh.trust;

import org.nonos.mesh.protocol.core.Signing;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.trust.fee.Bill;
import org.nonos.mesh.trust.fee.FeeEffect;

/** What the {@link TrustLayer} wants done: a {@link TrustEffect}, or something that only the accounts ask for. */
public sealed interface TrustLayerEffect
        permits TrustEffect,
                TrustLayerEffect.SignCheque,
                TrustLayerEffect.TellStance,
                TrustLayerEffect.Limit,
                TrustLayerEffect.AskWallet {

    record SignCheque(FeeEffect.Sign cheque) implements TrustLayerEffect, Signing<TrustLayerInput> {
        @Override
        public TrustLayerInput signedBy(Signer signer) {
            return new TrustLayerInput.Fees(cheque.signedBy(signer));
        }

        @Override
        public TrustLayerInput unsigned() {
            return new TrustLayerInput.Fees(cheque.unsigned());
        }
    }

    /** To the forwarding plane, routing and discovery. */
    record TellStance(FeeStance stance) implements TrustLayerEffect {}

    /** To the forwarding plane. */
    record Limit(CreditLimit limit) implements TrustLayerEffect {}

    /** See {@link FeeEffect.AskWallet}. */
    record AskWallet(Bill bill) implements TrustLayerEffect {}
}
