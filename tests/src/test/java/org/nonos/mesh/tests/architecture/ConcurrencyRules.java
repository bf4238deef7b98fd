package org.nonos.mesh.tests.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Timer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A simulation can run only code that gets its threads, its timers and its waiting from outside. */
final class ConcurrencyRules {
    /** These wait only for computations that they have handed to a given executor, which a simulation finishes at once. */
    private static final Pattern FORK_JOIN = Pattern.compile(
            "org\\.nonos\\.mesh\\.(apps\\.sharing\\.zone\\.owner\\.PackEncoder|proof\\..*\\.(Workers|Share))(\\$.*)?");

    private static final Pattern BLOCKING =
            Pattern.compile("sleep|park.*|await.*|arriveAndAwait.*|acquire.*|timed.*|exchange");

    private ConcurrencyRules() {}

    static ArchRule startNoThread(DescribedPredicate<JavaClass> code) {
        return noClasses()
                .that(code)
                .should()
                .accessTargetWhere(describe("a thread or a timer is started", ConcurrencyRules::starts));
    }

    static ArchRule neverWait(DescribedPredicate<JavaClass> code) {
        return noClasses()
                .that(code)
                .should()
                .accessTargetWhere(describe("a thread waits or polls", ConcurrencyRules::waits));
    }

    private static boolean starts(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        if (owner.isAssignableTo(Thread.class)) {
            return name.matches("<init>|start.*|of.*");
        }
        if (owner.isAssignableTo(CompletionStage.class)) {
            return name.matches("delayedExecutor|.*Timeout")
                    || (name.endsWith("Async") && !takes(access, Executor.class));
        }
        return Stream.of(Thread.Builder.class, Executors.class, ExecutorService.class, ForkJoinTask.class, Timer.class)
                        .anyMatch(owner::isAssignableTo)
                || (owner.getPackageName().startsWith("java.util") && name.startsWith("parallel"));
    }

    private static boolean waits(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        if (owner.isAssignableTo(Thread.class)) {
            return name.matches("sleep|join|yield|onSpinWait");
        }
        if (owner.isAssignableTo(Future.class) || owner.isAssignableTo(CountDownLatch.class)) {
            return name.matches("get|join|await")
                    && (takes(access, TimeUnit.class)
                            || !FORK_JOIN
                                    .matcher(access.getOriginOwner().getName())
                                    .matches());
        }
        return (name.equals("wait") && access.getTarget() instanceof CodeUnitAccessTarget)
                || owner.isAssignableTo(BlockingQueue.class)
                || (owner.getPackageName().startsWith("java.util.concurrent")
                        && (BLOCKING.matcher(name).matches()
                                || (name.startsWith("try") && takes(access, TimeUnit.class))));
    }

    private static boolean takes(JavaAccess<?> access, Class<?> parameter) {
        return access.getTarget() instanceof CodeUnitAccessTarget target
                && target.getRawParameterTypes().stream().anyMatch(it -> it.isEquivalentTo(parameter));
    }
}
