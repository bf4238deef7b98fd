package org.nonos.mesh.tests.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.nonos.mesh.tests.summary.SkippedTests;

/** Runs about one test JVM for each processor until all have ended, and sums up their results. */
public final class TestRunner {
    private static final int USAGE = 64;

    /** Each JVM may take more than a gigabyte of memory. */
    private static final int MAX_JVMS = 6;

    private TestRunner() {}

    /** The property {@code repository} names the clone, and {@code ./mesh test --help} describes the arguments. */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Path root = Path.of(System.getProperty("repository"));
        try {
            System.exit(run(root, Selection.parse(root, arguments)) ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            System.exit(USAGE);
        }
    }

    private static boolean run(Path root, Selection selection)
            throws IOException, InterruptedException, ExecutionException {
        long startMillis = System.currentTimeMillis();
        Queue<String> failures = new ConcurrentLinkedQueue<>();
        Map<Path, Future<TestJvm.Result>> resultsByLog = start(root, selection, line -> {
            System.out.println(line);
            if (line.startsWith("FAILED")) {
                failures.add(line);
            }
        });
        List<Path> failed = new ArrayList<>();
        long tests = 0;
        for (Map.Entry<Path, Future<TestJvm.Result>> each : resultsByLog.entrySet()) {
            TestJvm.Result result = each.getValue().get();
            tests += result.tests();
            if (!result.passed()) {
                failed.add(root.relativize(each.getKey()));
            }
        }
        System.out.print("\n" + SkippedTests.summary(root, selection.tier().omittedTag, startMillis));
        System.out.println(tests + (tests == 1 ? " test" : " tests") + " passed in "
                + (System.currentTimeMillis() - startMillis) / 1_000 + " s.");
        if (!failed.isEmpty()) {
            failures.forEach(System.out::println);
            System.out.println(
                    "error: these classes did not pass. The causes are further up, and their own output is in:");
            failed.forEach(log -> System.out.println("  " + log));
        } else if (tests == 0) {
            System.out.println("error: no test ran, because the selected ones were skipped or belong to another tier.");
        }
        return failed.isEmpty() && tests > 0;
    }

    private static Map<Path, Future<TestJvm.Result>> start(Path root, Selection selection, Consumer<String> terminal)
            throws IOException, InterruptedException, ExecutionException {
        Path logs = Files.createDirectories(root.resolve("target/test-logs"));
        Map<Path, Future<TestJvm.Result>> resultsByLog = new LinkedHashMap<>();
        // The quick tests wait much for the disk and for new processes, so one more JVM fits.
        int jvms = Runtime.getRuntime().availableProcessors() + (selection.tier() == Tier.QUICK ? 1 : 0);
        ExecutorService processors = Executors.newFixedThreadPool(Math.min(MAX_JVMS, jvms));
        try {
            for (TestJvm jvm : new JvmPlan(root, selection).jvms()) {
                String subject = selection.names().isEmpty()
                        ? selection.tier() + "-" + jvm.modules().get(0).replace('/', '-')
                        : Selection.simpleName(jvm.classes().get(0));
                Path log = logs.resolve(subject + "-" + (resultsByLog.size() + 1) + ".log");
                Future<TestJvm.Result> result = processors.submit(() -> jvm.run(log, terminal));
                resultsByLog.put(log, result);
                // Beyond the quick tier, the acceptance tests fill the machine by their own schedule.
                if (jvm.isAcceptance() && selection.tier() != Tier.QUICK) {
                    result.get();
                }
            }
        } finally {
            processors.shutdown();
        }
        return resultsByLog;
    }
}
