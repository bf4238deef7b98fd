package org.nonos.mesh.gateway.service.web;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies changes of the token files to the running node, such as a new Secret under Kubernetes. */
public final class TokenFileWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TokenFileWatch.class);
    private static final long POLL_SECONDS = 3;

    private final AdminToken tokens;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("mesh-gateway-tokens").factory());
    private String problem = "";

    public TokenFileWatch(AdminToken tokens) {
        this.tokens = tokens;
    }

    public void start() {
        timer.scheduleWithFixedDelay(new PeriodicTask(this::poll), POLL_SECONDS, POLL_SECONDS, TimeUnit.SECONDS);
    }

    void poll() {
        try {
            if (tokens.reload()) {
                LOG.info("A token file has changed, so the old token no longer works.");
            }
            problem = "";
        } catch (OperatorError e) {
            if (!problem.equals(e.getMessage())) {
                problem = String.valueOf(e.getMessage());
                LOG.warn("The node keeps its present tokens, but could not start again: {}", problem);
            }
        }
    }

    /** Waits for a poll that is under way, which could otherwise write into a folder that the node has given up. */
    @Override
    public void close() {
        timer.close();
    }
}
