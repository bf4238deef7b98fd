package org.nonos.mesh.tests.runner;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints each test class with its time when it ends, and writes its report in Surefire's format. Classes may run in parallel. */
final class ClassReporter implements TestExecutionListener {
    private static final String FAILURE = "failure";
    private static final String SKIPPED = "skipped";
    private static final Pattern NOT_XML =
            Pattern.compile("[\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x{fffe}\\x{ffff}\\p{Cs}]");
    private static final int SHOWN_LINES = 40;

    /** @param outcome is the name of the report's element, and is empty for a test that has passed */
    private record Case(String name, double seconds, String outcome, String detail) {}

    private final Path reports;
    private final PrintStream terminal;
    private final Map<TestIdentifier, Long> beganAtNanos = new HashMap<>();
    private final Map<String, List<Case>> casesByClass = new HashMap<>();

    ClassReporter(Path reports, PrintStream terminal) {
        this.reports = reports;
        this.terminal = terminal;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        beganAtNanos.put(test, System.nanoTime());
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        end(test, SKIPPED, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        StringWriter trace = new StringWriter();
        result.getThrowable().ifPresent(it -> it.printStackTrace(new PrintWriter(trace)));
        String outcome = switch (result.getStatus()) {
            case SUCCESSFUL -> "";
            case ABORTED -> SKIPPED;
            case FAILED -> FAILURE;
        };
        end(test, outcome, trace.toString());
    }

    /** A test's id begins with its engine and its outermost class. An engine is reported like a class only if it has failed. */
    private synchronized void end(TestIdentifier test, String outcome, String detail) {
        var id = test.getUniqueIdObject().getSegments();
        String className = id.get(Math.min(1, id.size() - 1)).getValue();
        Long began = beganAtNanos.remove(test);
        double seconds = began == null ? 0 : (System.nanoTime() - began) / 1e9;
        List<Case> cases = casesByClass.computeIfAbsent(className, name -> new ArrayList<>());
        if (test.isTest() || !outcome.isEmpty()) {
            cases.add(new Case(nameOf(test), seconds, outcome, detail));
        }
        if (id.size() <= 2 && !cases.isEmpty()) {
            casesByClass.remove(className);
            print(Selection.simpleName(className), seconds, cases);
            write(className, seconds, cases);
        }
    }

    /** The name begins with the method, and also has the arguments or the scenario. */
    private static String nameOf(TestIdentifier test) {
        String method = test.getLegacyReportingName();
        return method.endsWith(test.getDisplayName()) ? method : method + " " + test.getDisplayName();
    }

    private void print(String name, double seconds, List<Case> cases) {
        List<Case> failed =
                cases.stream().filter(it -> it.outcome().equals(FAILURE)).toList();
        String verdict = cases.stream().allMatch(it -> it.outcome().equals(SKIPPED)) ? SKIPPED : "passed";
        StringBuilder text = new StringBuilder(
                String.format(Locale.ROOT, "%-7s %6.1f s  %s%n", failed.isEmpty() ? verdict : "FAILED", seconds, name));
        for (Case each : failed) {
            text.append(each.name().indent(2));
            each.detail()
                    .lines()
                    .filter(line -> !line.strip().startsWith("at ") || line.contains("org.nonos"))
                    .limit(SHOWN_LINES)
                    .forEach(line -> text.append(line.indent(4)));
        }
        terminal.print(text);
    }

    private void write(String className, double seconds, List<Case> cases) {
        try (Writer file = Files.newBufferedWriter(reports.resolve("TEST-" + className + ".xml"))) {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(file);
            begin(xml, "testsuite", "tests", String.valueOf(cases.size()), "name", className, "time", time(seconds));
            for (Case each : cases) {
                begin(xml, "testcase", "name", each.name(), "classname", className, "time", time(each.seconds()));
                if (!each.outcome().isEmpty()) {
                    begin(xml, each.outcome());
                    xml.writeCharacters(NOT_XML.matcher(each.detail()).replaceAll("?"));
                    xml.writeEndElement();
                }
                xml.writeEndElement();
            }
            xml.writeEndDocument();
            xml.flush();
        } catch (IOException | XMLStreamException e) {
            throw new IllegalStateException("the report of " + className + " cannot be written", e);
        }
    }

    /** The scripts of CI expect each tag on a line of its own. */
    private static void begin(XMLStreamWriter xml, String element, String... namesAndValues) throws XMLStreamException {
        xml.writeCharacters("\n");
        xml.writeStartElement(element);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            xml.writeAttribute(
                    namesAndValues[i],
                    NOT_XML.matcher(namesAndValues[i + 1]).replaceAll("?").replace('\n', ' '));
        }
    }

    private static String time(double seconds) {
        return String.format(Locale.ROOT, "%.3f", seconds);
    }
}
