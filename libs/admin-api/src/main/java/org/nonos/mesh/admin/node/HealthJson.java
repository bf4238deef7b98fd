package org.nonos.mesh.admin.node;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Whether the node can do all of its work. {@code /healthz} shows this without a token, so it contains only fixed names.
 *
 * @param failing the layers that have a failure, and "runtime" for the capsule runtime
 * @param codes the codes of the findings that describe those failures
 */
public record HealthJson(boolean healthy, List<String> failing, List<String> codes) {

    /** The code of the gateway's finding about a capsule runtime that does not answer. */
    public static final String RUNTIME_DOWN = "GATEWAY-RUNTIME-DOWN";

    /** The name of the capsule runtime in {@link #failing}. */
    public static final String RUNTIME = "runtime";

    /** Judges the layers of a status, which may come from an older node. */
    public static HealthJson of(List<LayerJson> layers) {
        Set<String> failing = new LinkedHashSet<>();
        Set<String> codes = new LinkedHashSet<>();
        for (LayerJson layer : layers) {
            for (FindingJson finding : layer.findings()) {
                if (isFailure(finding)) {
                    failing.add(finding.code().equals(RUNTIME_DOWN) ? RUNTIME : layer.name());
                    codes.add(finding.code());
                }
            }
        }
        return new HealthJson(failing.isEmpty(), List.copyOf(failing), List.copyOf(codes));
    }

    /**
     * The finding about a dropped input stays until the next restart although the layer works, so it does not count. Release 0.3.0
     * reports a frozen layer only as a warning.
     */
    private static boolean isFailure(FindingJson finding) {
        return (finding.severity().equals("CRITICAL") && !finding.code().endsWith("-CORE-FAILED"))
                || finding.code().equals("GATEWAY-LAYER-BUSY");
    }
}
