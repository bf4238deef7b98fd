package org.nonos.mesh.gateway.service.web.node;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.node.SettingJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.local.settings.GivenSettings;
import org.nonos.mesh.local.settings.SettingsGrpc;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary = "Lists the settings that the node's services were given, on a single page. All other"
                + " settings have their defaults. A service that does not answer is left out.")
record ListSettings(LayerCalls layers) {

    @GetMapping("/settings")
    Mono<Page<SettingJson>> list() {
        return NodeProcesses.askEach(this::ask, GivenSettings::getLayersList).map(all -> Paging.of(merge(all)));
    }

    private Mono<GivenSettings> ask(Layer layer) {
        return layers.settings(layer, SettingsGrpc.SettingsStub::given, Empty.getDefaultInstance())
                .onErrorComplete(_ -> layer != Layer.GATEWAY);
    }

    private static List<SettingJson> merge(List<GivenSettings> processes) {
        Map<Map.Entry<String, String>, List<String>> users = new LinkedHashMap<>();
        for (GivenSettings process : processes) {
            process.getValuesMap()
                    .forEach((key, value) -> users.computeIfAbsent(
                                    Map.entry(key, shown(key, value)), _ -> new ArrayList<>())
                            .addAll(process.getLayersList()));
        }
        return users.entrySet().stream()
                .map(it -> new SettingJson(it.getKey().getKey(), it.getKey().getValue(), it.getValue()))
                .sorted(Comparator.comparing(SettingJson::key))
                .toList();
    }

    /** Who knows the path of the wallet program may be able to spend from it, and the read-only token gets here. */
    private static String shown(String key, String value) {
        if (key.equals("mesh.gateway.follows")) {
            return "(hidden, because it may hold links; see mesh capsule ps)";
        }
        return key.equals("mesh.trust.settlement.desk") ? value.replaceFirst("(:\\d+)/.+", "$1/…") : value;
    }
}
