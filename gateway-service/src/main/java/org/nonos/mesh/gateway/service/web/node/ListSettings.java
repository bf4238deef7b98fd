package org.nonos.mesh.gateway.service.web.node;

import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.gateway.service.web.Page;
import org.nonos.mesh.kit.boot.ConfigurationKeys;
import org.springframework.core.env.Environment;
import org.springframework.web.bind.annotation.GetMapping;

@ApiEndpoint(summary = "the settings that the gateway's process was given, on one page; all others have their defaults")
final class ListSettings {

    private final Environment environment;

    ListSettings(Environment environment) {
        this.environment = environment;
    }

    /** No setting holds a secret; they name files that do. */
    record SettingJson(String key, String value) {}

    @GetMapping("/settings")
    Page<SettingJson> list() {
        return Page.of(ConfigurationKeys.onClassPath(getClass().getClassLoader()).all().stream()
                .map(key -> new SettingJson(key, environment.getProperty(key, "")))
                .filter(it -> !it.value().isEmpty())
                .toList());
    }
}
