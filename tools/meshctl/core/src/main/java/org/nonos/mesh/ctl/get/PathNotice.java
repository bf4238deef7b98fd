package org.nonos.mesh.ctl.get;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.view.PeerText;

/** Tells a reader that the node holds work back because no path has two relays. The read itself would say so only after a minute. */
public final class PathNotice {

    private static final String FINDING = "ROUTING-NO-FULL-PATH";

    /** Routing refuses a short path after 3 to 10 s, so the node is asked during the first 20 s. */
    private static final Duration PAUSE = Duration.ofSeconds(4);

    private static final int CHECKS = 5;

    private PathNotice() {}

    /** Returns the thread that prints the notice, which the caller interrupts when the read is over. */
    static Thread start(Supplier<NodeClient> node) {
        return Thread.startVirtualThread(() -> {
            try {
                Optional<String> reason = Optional.empty();
                for (int check = 0; check < CHECKS && reason.isEmpty(); check++) {
                    Thread.sleep(PAUSE);
                    reason = reasonAt(node);
                }
                reason.ifPresent(it -> System.err.println("note: " + it));
            } catch (InterruptedException _) {
                // Nothing is left to explain.
            }
        });
    }

    /** Returns the node's explanation if it holds work back at present. */
    public static Optional<String> reasonAt(Supplier<NodeClient> node) {
        try (NodeClient client = node.get()) {
            return client.send(NodeApi.status()).layers().stream()
                    .flatMap(layer -> layer.findings().stream())
                    .filter(finding -> finding.code().equals(FINDING))
                    .map(finding -> PeerText.plain(finding.sentence()))
                    .findFirst();
        } catch (CtlFailure _) {
            // The read itself reports a node that has stopped.
            return Optional.empty();
        }
    }
}
