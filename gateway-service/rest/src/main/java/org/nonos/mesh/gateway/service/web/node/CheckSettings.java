package org.nonos.mesh.gateway.service.web.node;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.node.SettingChangesJson;
import org.nonos.mesh.admin.node.SettingsVerdictJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.web.ApiEndpoint;
import org.nonos.mesh.local.settings.SettingsCheckRequest;
import org.nonos.mesh.local.settings.SettingsGrpc;
import org.nonos.mesh.local.settings.SettingsVerdict;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import reactor.core.publisher.Mono;

@ApiEndpoint(
        summary =
                "Has every service read its settings as its next start would, with the given changes. Nothing is applied.")
record CheckSettings(LayerCalls layers) {

    @PostMapping("/settings/check")
    Mono<SettingsVerdictJson> check(@RequestBody SettingChangesJson asked) {
        Map<String, String> changes = Objects.requireNonNullElse(asked.changes(), Map.of());
        if (changes.values().stream().anyMatch(Objects::isNull)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST, "Each change needs a value. An empty text stands for the default.");
        }
        SettingsCheckRequest request =
                SettingsCheckRequest.newBuilder().putAllChanges(changes).build();
        return NodeProcesses.askEach(layer -> ask(layer, request), SettingsVerdict::getLayersList)
                .map(verdicts -> merge(verdicts, changes.keySet()));
    }

    private Mono<SettingsVerdict> ask(Layer layer, SettingsCheckRequest request) {
        return layers.settings(layer, SettingsGrpc.SettingsStub::check, request)
                .onErrorReturn(
                        _ -> layer != Layer.GATEWAY,
                        SettingsVerdict.newBuilder()
                                .setProblem(
                                        "the service " + layer.id()
                                                + " does not answer, so its settings were not checked; if a setting keeps it from starting, its log names that setting")
                                .build());
    }

    private static SettingsVerdictJson merge(List<SettingsVerdict> verdicts, Set<String> changed) {
        List<String> problems = verdicts.stream()
                .map(SettingsVerdict::getProblem)
                .filter(it -> !it.isEmpty())
                .distinct()
                .toList();
        // Each service skips the settings of the others, so only all together can tell that a name belongs to none.
        List<String> unknown = changed.stream()
                .filter(name -> verdicts.stream()
                        .noneMatch(it -> it.getKnownChangesList().contains(name)))
                .map(name -> "there is no setting " + name + "; docs/reference lists them")
                .toList();
        return new SettingsVerdictJson(
                problems.isEmpty() ? unknown : problems,
                verdicts.stream()
                        .flatMap(it -> it.getWarningsList().stream())
                        .distinct()
                        .toList());
    }
}
