package org.nonos.mesh.tests.reference;

import static org.nonos.mesh.tests.reference.ReferencePage.code;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Generates the names, types and labels in docs/reference/metrics.md. The descriptions are written in the page. */
public final class MetricsReference {

    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (mesh_\\w+)(?<!_max) (\\w+)$");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"[^\"]*\"");

    /** A node registers this metric only when its first circuit fails, which a healthy mesh may never show. */
    private static final String AFTER_A_FAILURE = """
            # TYPE mesh_routing_build_failures_total counter
            mesh_routing_build_failures_total{reason=""} 1
            """;

    private MetricsReference() {}

    /** Takes the responses of running nodes to a Prometheus scrape. */
    public static void checkOrWrite(List<String> scrapes) throws IOException {
        String metrics = AFTER_A_FAILURE + String.join("\n", scrapes);
        Map<String, String> types = TYPE.matcher(metrics)
                .results()
                .collect(Collectors.toMap(match -> match.group(1), match -> match.group(2), (_, later) -> later));
        List<String> samples = metrics.lines().toList();
        ReferencePage page = ReferencePage.named("metrics.md");
        Map<String, List<String>> written = page.rows("metric");
        page.replaceRows(
                "metric",
                types.keySet().stream()
                        .map(name -> List.of(
                                code(name),
                                types.get(name),
                                labels(name, samples),
                                written.getOrDefault(code(name), List.of("")).getLast()))
                        .toList());
        page.checkOrWrite();
        page.checkDescriptions("metric");
    }

    private static String labels(String name, List<String> samples) {
        return samples.stream()
                .filter(sample -> sample.startsWith(name + "{") || sample.startsWith(name + "_count{"))
                // Whatever follows the labels may be an exemplar, which has labels of its own.
                .flatMap(sample ->
                        LABEL.matcher(sample).region(0, sample.indexOf("} ")).results())
                .map(label -> code(label.group(1)))
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
