package org.nonos.mesh.tests.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs test classes inside a {@link TestJvm}. */
public final class JUnitMain {
    private JUnitMain() {}

    /** The arguments are the file that gets the number of tests at the end, the folder for reports, a tag expression, and the classes. */
    public static void main(String[] arguments) {
        PrintStream terminal = System.out;
        System.setOut(System.err);
        // No test goes on after its runner has been killed.
        ProcessHandle.current().parent().ifPresent(runner -> runner.onExit().thenRun(() -> System.exit(1)));
        boolean passed = false;
        try {
            SummaryGeneratingListener totals = new SummaryGeneratingListener();
            LauncherFactory.create()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(Stream.of(arguments)
                                            .skip(3)
                                            .map(DiscoverySelectors::selectClass)
                                            .toList())
                                    .filters(TagFilter.includeTags(arguments[2]))
                                    .build(),
                            totals,
                            new ClassReporter(Files.createDirectories(Path.of(arguments[1])), terminal));
            Files.writeString(
                    Path.of(arguments[0]), Long.toString(totals.getSummary().getTestsSucceededCount()));
            passed = totals.getSummary().getTotalFailureCount() == 0;
        } catch (IOException | RuntimeException | LinkageError e) {
            System.getLogger(JUnitMain.class.getName()).log(System.Logger.Level.ERROR, "The tests could not run.", e);
        } finally {
            // A thread that a test has left behind must not keep the JVM alive.
            System.exit(passed ? 0 : 1);
        }
    }
}
