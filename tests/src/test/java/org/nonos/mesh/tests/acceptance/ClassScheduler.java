package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs test classes side by side, as the {@link Schedule} allows.
 * JUnit's own limit counts threads, while the load here is in child processes, and its resource locks have no order.
 *
 * <p>A class waits in an execution condition, so that its reported time does not include the wait.
 */
public final class ClassScheduler implements ExecutionCondition {

    /** Each class may need 2 GB for its nodes, hence the upper bound. */
    private static final int CAPACITY = Integer.getInteger(
            "it.capacity", Math.min(8, 3 * Runtime.getRuntime().availableProcessors()));

    /** JUnit hands over all classes within this time, so that the first choice is already made among all of them. */
    private static final Duration GATHERING = Duration.ofSeconds(1);

    private final Schedule schedule = new Schedule(CAPACITY);

    static {
        // Otherwise a thread that dies in one test fails a wait in another.
        Awaitility.doNotCatchUncaughtExceptionsByDefault();
        Awaitility.setDefaultTimeout(TestMesh.LIMIT);
        Awaitility.setDefaultPollInterval(TestMesh.POLL);
        Awaitility.setDefaultPollDelay(Duration.ZERO);
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        if (context.getParent().filter(context.getRoot()::equals).isPresent()) {
            Class<?> test = context.getRequiredTestClass();
            AutoCloseable release = () -> release(test, context);
            context.getStore(ExtensionContext.Namespace.create(ClassScheduler.class))
                    .put(test, release);
            enqueue(test);

            try {
                QuickStarts.prepare();
                Thread.sleep(GATHERING);
                awaitTurn(test);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(test.getSimpleName() + " was interrupted before it began", e);
            }
        }
        return ConditionEvaluationResult.enabled("scheduled");
    }

    private synchronized void enqueue(Class<?> test) {
        schedule.add(test);
    }

    private synchronized void awaitTurn(Class<?> test) throws InterruptedException {
        while (!schedule.tryStart(test)) {
            wait();
        }
        notifyAll();
    }

    private synchronized void release(Class<?> test, ExtensionContext context) {
        schedule.remove(test);
        notifyAll();
        if (!schedule.needsSharedMesh()) {
            SharedMesh.stop(context);
        }
    }
}
