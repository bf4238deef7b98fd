package org.nonos.mesh.tests.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.nonos.mesh.tests.acceptance.Uses.Resource;
import org.nonos.mesh.tests.cluster.DockerHere;

/**
 * Runs test classes side by side: one more than there are processors, since all of them also wait, and
 * one at a time of those that {@link Uses use} the same resource.
 * JUnit's own limit counts threads, while the load here is in child processes, and its resource locks have no order.
 *
 * <p>A class waits in an execution condition, so that its reported time does not include the wait.
 */
public final class ClassScheduler implements ExecutionCondition {

    /** Each class may need 2 GB for its nodes, hence the upper bound. */
    private static final int MAX_CLASSES = Integer.getInteger(
            "it.parallelism", Math.min(4, Runtime.getRuntime().availableProcessors() + 1));

    private final Set<Class<?>> waiting = new TreeSet<>(Comparator.comparing(ClassScheduler::resource)
            .thenComparing(ClassScheduler::browsesSharedMesh)
            .thenComparing(Class::getName));
    private final Set<Class<?>> running = new HashSet<>();
    private Images images = Images.UNWANTED;

    private enum Images {
        UNWANTED,
        BUILDING,
        DONE
    }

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

    static Resource resource(Class<?> test) {
        Uses uses = test.getAnnotation(Uses.class);
        return uses == null ? Resource.NOTHING : uses.value();
    }

    private synchronized void enqueue(Class<?> test) {
        waiting.add(test);
        if (resource(test) == Resource.IMAGES && images == Images.UNWANTED) {
            images = Images.BUILDING;
            Thread.ofPlatform().daemon().name("images").start(this::buildImages);
        }
    }

    /**
     * A Docker build gets the CPU share of one thread, so beside several classes it takes three times as long. The images
     * are therefore built first, beside one class only, and outside the time limit of the class that needs them.
     */
    private void buildImages() {
        try {
            if (DockerHere.missing().isEmpty()) {
                DockerHere.buildImages();
            }
        } catch (IOException e) {
            // Each class that needs the images tries again, and fails with the cause.
            throw new UncheckedIOException(e);
        } finally {
            buildEnded();
        }
    }

    private synchronized void buildEnded() {
        images = Images.DONE;
        notifyAll();
    }

    private synchronized void awaitTurn(Class<?> test) throws InterruptedException {
        while (waiting.stream().filter(this::canRun).limit(1).noneMatch(test::equals)) {
            wait();
        }
        waiting.remove(test);
        running.add(test);
        notifyAll();
    }

    private boolean canRun(Class<?> test) {
        Resource wanted = resource(test);
        boolean resourceFree = wanted == Resource.NOTHING || users(running, wanted) == 0;
        boolean processorFree = images == Images.BUILDING
                ? running.isEmpty() && wanted != Resource.IMAGES
                : running.size() < MAX_CLASSES;
        boolean undisturbed = running.stream().noneMatch(other -> disturbs(test, other) || disturbs(other, test));
        // The shared nodes would otherwise idle for as long as containers keep their browser tests waiting.
        boolean due = wanted != Resource.SHARED_MESH || isFinished(Resource.IMAGES);
        return resourceFree && undisturbed && processorFree && due;
    }

    /** These classes come last, because they change the shared nodes the most. */
    private static boolean browsesSharedMesh(Class<?> test) {
        return resource(test) == Resource.SHARED_MESH && test.isAnnotationPresent(UsesBrowser.class);
    }

    private boolean isFinished(Resource resource) {
        return users(waiting, resource) + users(running, resource) == 0;
    }

    private static boolean disturbs(Class<?> test, Class<?> other) {
        return resource(test) == Resource.IMAGES && other.isAnnotationPresent(UsesBrowser.class);
    }

    private static long users(Set<Class<?>> tests, Resource resource) {
        return tests.stream().filter(test -> resource(test) == resource).count();
    }

    private synchronized void release(Class<?> test, ExtensionContext context) {
        waiting.remove(test);
        running.remove(test);
        notifyAll();
        if (isFinished(Resource.SHARED_MESH)) {
            SharedMesh.stop(context);
        }
    }
}
