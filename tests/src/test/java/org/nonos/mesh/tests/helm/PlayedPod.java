package org.nonos.mesh.tests.helm;

import static org.nonos.mesh.tests.helm.MeshChart.asMap;
import static org.nonos.mesh.tests.helm.MeshChart.asMaps;
import static org.nonos.mesh.tests.helm.MeshChart.at;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rendered pod, with that done to it which a kubelet does and podman 4.3 does not: fields and {@code $(NAME)} in variables,
 * volumes as folders of the pod's user, and the cluster's names. Probes and ports are left out: podman runs the first with curl, and
 * opens the second on the host.
 */
final class PlayedPod {

    private static final Pattern REFERENCE = Pattern.compile("\\$\\((\\w+)\\)");
    private static final int USER = 10001;

    private PlayedPod() {}

    /**
     * @param spec is changed
     * @param claim the folder that outlives the pod
     * @param scratch the folder for its other volumes
     * @param hosts names by address
     */
    static Map<String, Object> of(
            Map<String, Object> spec,
            String name,
            String address,
            Path claim,
            Path scratch,
            Map<String, List<String>> hosts)
            throws IOException {
        Map<String, Map<String, Object>> volumes = new LinkedHashMap<>();
        for (Map<String, Object> container : asMaps(spec.get("containers"))) {
            container.keySet().removeAll(List.of("startupProbe", "livenessProbe", "readinessProbe", "ports"));
            resolve(
                    asMaps(container.getOrDefault("env", List.of())),
                    Map.of("metadata.name", name, "status.podIP", address));
            for (Map<String, Object> mount : asMaps(container.getOrDefault("volumeMounts", List.of()))) {
                Object part = mount.remove("subPath");
                String volume = mount.get("name") + (part == null ? "" : "-" + part);
                Path folder =
                        Files.createDirectories((mount.get("name").equals("data") ? claim : scratch).resolve(volume));
                Files.setAttribute(folder, "unix:uid", USER);
                mount.put("name", volume);
                volumes.put(volume, Map.of("name", volume, "hostPath", Map.of("path", folder.toString())));
            }
        }
        spec.put("volumes", new ArrayList<>(volumes.values()));
        spec.put(
                "hostAliases",
                hosts.entrySet().stream()
                        .map(host -> Map.of("ip", host.getKey(), "hostnames", host.getValue()))
                        .toList());
        return Map.of("apiVersion", "v1", "kind", "Pod", "metadata", Map.of("name", name), "spec", spec);
    }

    /** A reference names a variable that stands before it. */
    private static void resolve(List<Map<String, Object>> variables, Map<String, String> fields) {
        Map<String, String> known = new LinkedHashMap<>();
        for (Map<String, Object> variable : variables) {
            Object source = variable.remove("valueFrom");
            String value = source != null
                    ? fields.get(at(asMap(source), "fieldRef", "fieldPath"))
                    : REFERENCE
                            .matcher(String.valueOf(variable.get("value")))
                            .replaceAll(it -> Matcher.quoteReplacement(known.getOrDefault(it.group(1), it.group())));
            variable.put("value", value);
            known.put(String.valueOf(variable.get("name")), value);
        }
    }
}
