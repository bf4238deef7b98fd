package org.nonos.mesh.gateway.service.web.mesh;

import java.util.List;
import java.util.Map;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.local.shared.HealthFinding;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.protocol.layer.Layer;

/** Builds {@link LayerJson}. */
final class LayerMapper {

    private LayerMapper() {}

    static FindingJson toFinding(HealthFinding finding) {
        return new FindingJson(
                finding.getCode(), finding.getSeverity().name(), finding.getSentence(), finding.getRemedy());
    }

    static LayerJson up(Layer layer, LayerStatus status) {
        return new LayerJson(
                layer.id(),
                "up",
                status.getFactsMap(),
                status.getFindingsList().stream().map(LayerMapper::toFinding).toList());
    }

    /** Slow is not gone: on a machine with much to do, every layer is late now and then. */
    static LayerJson busy(Layer layer) {
        FindingJson finding = new FindingJson(
                "GATEWAY-LAYER-BUSY",
                "WARNING",
                "The " + layer.id() + " layer did not answer in time, so its information is missing here.",
                "Try again. If this continues, the machine is overloaded or the layer is stuck, so check its log.");
        return new LayerJson(layer.id(), "up", Map.of(), List.of(finding));
    }

    static LayerJson down(Layer layer) {
        FindingJson finding = new FindingJson(
                "GATEWAY-LAYER-DOWN",
                "CRITICAL",
                "The " + layer.id() + " layer does not answer, so its functions are unavailable.",
                "Check its log. Under a supervisor, such as Docker or systemd, it is restarted automatically.");
        return new LayerJson(layer.id(), "down", Map.of(), List.of(finding));
    }
}
