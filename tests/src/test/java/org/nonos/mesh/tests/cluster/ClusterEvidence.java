package org.nonos.mesh.tests.cluster;

import java.time.Instant;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/** Adds the state of the containers to a failure, because they are gone when somebody reads the report. */
record ClusterEvidence(Supplier<Stream<NodeCluster>> clusters)
        implements TestExecutionExceptionHandler, LifecycleMethodExecutionExceptionHandler {

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw described(failure);
    }

    @Override
    public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw described(failure);
    }

    private Throwable described(Throwable failure) {
        if (failure instanceof TestAbortedException) {
            return failure;
        }
        String heading = "At " + Instant.now() + ": " + failure + "\n";
        return new AssertionError(
                heading
                        + clusters.get()
                                .filter(Objects::nonNull)
                                .map(NodeCluster::describe)
                                .collect(Collectors.joining("\n")),
                failure);
    }
}
