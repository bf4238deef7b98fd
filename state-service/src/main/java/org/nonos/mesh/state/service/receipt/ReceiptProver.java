package org.nonos.mesh.state.service.receipt;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateInput;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the receipts that the core wants, one after the other on a thread of its own: each may take half a second. */
public final class ReceiptProver implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReceiptProver.class);

    private final ReceiptService receipts;
    private final Consumer<StateInput> inbox;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("mesh-state-prover").daemon(true).factory());

    public ReceiptProver(ReceiptService receipts, Consumer<StateInput> inbox) {
        this.receipts = receipts;
        this.inbox = inbox;
    }

    public void issue(ReceiptKind kind, Bytes32 capsuleId, long cycle, Bytes32 anchor) {
        thread.execute(() -> {
            try {
                receipts.issue(kind, capsuleId, cycle, anchor)
                        .ifPresent(receipt -> inbox.accept(new StateInput.ReceiptIssued(receipt)));
            } catch (Signer.SigningUnavailableException e) {
                // The core asks again for what it needs.
                LOG.debug("the gateway does not sign now: {}", e.getMessage());
            }
        });
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
