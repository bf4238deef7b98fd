package org.nonos.mesh.tests.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.nonos.mesh.tests.summary.SkippedTests;

/** Runs about one test JVM for each processor until all have ended, and sums up their results. */
public final class TestRunner {
    private static final int USAGE = 64;

    /** Each JVM may take more than a gigabyte of memory. */
    private static final int MAX_JVMS = 6;

    private TestRunner() {}

    /** The working directory is the repository, and {@code ./mesh test --help} describes the arguments. */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        Path root = Path.of("").toAbsolutePath();
        try {
            System.exit(run(root, Selection.parse(arguments)) ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.println("error: " + e.getMessage());
            System.exit(USAGE);
        }
    }

    private static boolean run(Path root, Selection selection)
            throws IOException, InterruptedException, ExecutionException {
        long startMillis = System.currentTimeMillis();
        Map<Path, Future<TestJvm.Result>> resultsByLog = start(root, selection);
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
            System.out.println(
                    "error: the tests that are marked FAILED above did not pass. Their output is in " + failed + ".");
        } else if (tests == 0) {
            System.out.println("error: no test ran, because the selected ones were skipped or belong to another tier.");
        }
        return failed.isEmpty() && tests > 0;
    }

    private static Map<Path, Future<TestJvm.Result>> start(Path root, Selection selection)
            throws IOException, InterruptedException, ExecutionException {
        Path logs = Files.createDirectories(root.resolve("target/test-logs"));
        Map<Path, Future<TestJvm.Result>> resultsByLog = new LinkedHashMap<>();
        // The quick tests wait much for the disk and for new processes, so one more JVM fits.
        int jvms = Runtime.getRuntime().availableProcessors() + (selection.tier() == Tier.QUICK ? 1 : 0);
        ExecutorService processors = Executors.newFixedThreadPool(Math.min(MAX_JVMS, jvms));
        try {
            for (TestJvm jvm : new JvmPlan(root, selection).jvms()) {
                Path log = logs.resolve("%s-%d-%s.log"
                        .formatted(
                                selection.tier(),
                                resultsByLog.size() + 1,
                                jvm.modules().get(0).replace('/', '-')));
                Future<TestJvm.Result> result = processors.submit(() -> jvm.run(log, System.out::println));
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
