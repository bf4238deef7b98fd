package org.nonos.mesh.tests.summary;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/**
 * Ends {@code ./mesh test} and {@code mvn verify} by saying which tests did not run, and what they need.
 *
 * <p>This class runs inside Maven, which may use Java 17. It prints when Maven exits, because other modules may still be running before
 * that, and because Maven's own summary fills a screen. Its class loader is closed by then, so it can use no other class of this project.
 */
public final class SkippedTests {
    private static final String SLOW = """
            The slow tests and most acceptance tests did not run. "./mesh test --tier=slow" or "mvn verify -Pslow" runs them.
            On Debian they need:
              sudo apt install caddy chromium chromium-driver clang curl jq libclang-rt-dev-wasm32 lld nginx-light npm \\
                openssh-server openssl prometheus python3-doc sqlite3-doc unzip wabt wasi-libc zbar-tools zip
            """;
    private static final String CONTAINERS = """
            The linters and the tests with containers or network namespaces did not run. They need Debian and micromamba;
            "sudo .ci/run" installs everything else and runs them.
            """;
    private static final String LONG =
            "The tests that are tagged \"long\" did not run. \"sudo .ci/run --all\" runs them.\n";

    private SkippedTests() {}

    /** The arguments are the repository's folder and the tag that this tier of tests leaves out. */
    public static void main(String[] arguments) {
        long startMillis = ManagementFactory.getRuntimeMXBean().getStartTime();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> System.out.print("\n" + summary(Path.of(arguments[0]), arguments[1], startMillis))));
    }

    /** Describes the tests that were skipped since that time, and those that the tag has left out. */
    public static String summary(Path root, String excludedTag, long startMillis) {
        String tiers = switch (excludedTag) {
            case "slow" -> SLOW + CONTAINERS;
            case "containers" -> CONTAINERS;
            case "long" -> LONG;
            default -> "";
        };
        try {
            return skippedIn(reports(root, startMillis)) + tiers;
        } catch (IOException e) {
            return "The skipped tests are unknown, because " + e.getMessage() + ".\n" + tiers;
        }
    }

    private static String skippedIn(List<File> reports) throws IOException {
        Map<String, Set<String>> classesByReason = new TreeMap<>();
        for (File report : reports) {
            for (Element skipped : elements(report, "skipped")) {
                classesByReason
                        .computeIfAbsent(reasonOf(skipped), reason -> new TreeSet<>())
                        .add(report.getName().replaceAll(".*[.-]([^.]+)\\.xml", "$1"));
            }
        }
        StringBuilder text =
                new StringBuilder(classesByReason.isEmpty() ? "" : "These classes skipped tests on this machine:\n");
        classesByReason.forEach(
                (reason, classes) -> text.append("  %s\n    %s\n".formatted(String.join(", ", classes), reason)));
        return text.toString();
    }

    /** A disabled test has its reason in an attribute, and a failed assumption has it in the first line of a stack trace. */
    private static String reasonOf(Element skipped) {
        return (skipped.getAttribute("message") + "\n" + skipped.getTextContent())
                .lines()
                .map(line -> line.replaceFirst("^(\\S+Exception: )?(Assumption failed: ?)?", "")
                        .strip())
                .filter(line -> !line.isEmpty())
                .findFirst()
                .orElse("The test gives no reason.");
    }

    /** Lists the reports of this run, without those that earlier runs have left. */
    private static List<File> reports(Path root, long startMillis) throws IOException {
        List<File> reports = new ArrayList<>();
        for (Element module : elements(root.resolve("pom.xml").toFile(), "module")) {
            for (String folder : List.of("target/surefire-reports", "target/failsafe-reports")) {
                File[] files = root.resolve(module.getTextContent())
                        .resolve(folder)
                        .toFile()
                        .listFiles(file -> file.getName().startsWith("TEST-") && file.lastModified() >= startMillis);
                if (files != null) {
                    reports.addAll(List.of(files));
                }
            }
        }
        return reports;
    }

    private static List<Element> elements(File file, String name) throws IOException {
        try {
            // Surefire copies the output of tests into its reports, even characters that XML forbids.
            String xml = new String(Files.readAllBytes(file.toPath()), StandardCharsets.UTF_8)
                    .replace((char) 0xfffe, '?')
                    .replace((char) 0xffff, '?');
            NodeList found = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(new InputSource(new StringReader(xml)))
                    .getElementsByTagName(name);
            return IntStream.range(0, found.getLength())
                    .mapToObj(i -> (Element) found.item(i))
                    .toList();
        } catch (IOException | ParserConfigurationException | SAXException e) {
            throw new IOException(file + " cannot be read", e);
        }
    }
}
