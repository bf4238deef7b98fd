package org.nonos.mesh.apps.hosting.service.web.run.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nonos.mesh.admin.run.RunningJson;
import org.nonos.mesh.apps.hosting.service.runtime.RunningTree;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.RunningCapsule;
import org.nonos.mesh.local.state.StateGrpc;
import reactor.core.publisher.Mono;

/** Builds {@link RunningJson}. */
final class RunningMapper {

    static final String NONE_RUNS = "The runtime reports no such capsule running.";

    private RunningMapper() {}

    static RunningJson of(RunningCapsule running) {
        return new RunningJson(
                Params.hex(running.getCapsuleId()),
                Params.hex(running.getDigest()),
                running.getSinceMillis(),
                true,
                "",
                "",
                0,
                null,
                running.getExpiresAtMillis() == 0 ? null : running.getExpiresAtMillis(),
                "");
    }

    static RunningJson of(RunningTree.Activity it, RunningTree tree, Optional<String> replaced) {
        return new RunningJson(
                it.capsuleId().hex(),
                tree.digestOf(it.capsuleId()).hex(),
                it.sinceMillis(),
                false,
                it.kind(),
                it.address(),
                it.localPort(),
                replaced.orElse(null),
                null,
                it.postQuantumAddress());
    }

    /** In the order of their ids. */
    static Mono<List<RunningJson>> all(LayerCalls layers, RunningTree tree) {
        return layers.state(StateGrpc.StateStub::running, Empty.getDefaultInstance(), LayerCalls.QUICK)
                .map(answer -> {
                    Map<String, RunningJson> all = new TreeMap<>();
                    Stream.concat(
                                    answer.getCapsulesList().stream()
                                            .filter(it -> !tree.isOwn(it))
                                            .map(RunningMapper::of),
                                    tree.activities().values().stream().map(it -> of(it, tree, Optional.empty())))
                            .forEach(it -> all.put(it.capsuleId(), it));
                    return List.copyOf(all.values());
                });
    }
}
