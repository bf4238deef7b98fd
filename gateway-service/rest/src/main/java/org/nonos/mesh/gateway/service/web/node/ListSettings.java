package org.nonos.mesh.gateway.service.web.node;

import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.node.SettingJson;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Paging;
import org.nonos.mesh.kit.boot.ConfigurationKeys;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(
        summary = "Lists the settings that the gateway's process was given, on a single page. All other"
                + " settings have their defaults.")
final class ListSettings {

    private final Environment environment;

    ListSettings(Environment environment) {
        this.environment = environment;
    }

    @GetMapping("/settings")
    Page<SettingJson> list() {
        return Paging.of(ConfigurationKeys.onClassPath(getClass().getClassLoader()).all().stream()
                .map(key -> new SettingJson(key, shown(key)))
                .filter(it -> !it.value().isEmpty())
                .toList());
    }

    /** Who knows the path of the wallet program may be able to spend from it, and the read-only token gets here. */
    private String shown(String key) {
        String value = environment.getProperty(key, "");
        if (key.equals("mesh.gateway.follows") && !value.isEmpty()) {
            return "(hidden, because it may hold links; see mesh capsule ps)";
        }
        return key.equals("mesh.trust.settlement.desk") ? value.replaceFirst("(:\\d+)/.+", "$1/…") : value;
    }
}
