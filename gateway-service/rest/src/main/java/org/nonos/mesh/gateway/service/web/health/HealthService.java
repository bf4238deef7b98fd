package org.nonos.mesh.gateway.service.web.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.node.FindingJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.ProcessJson;
import org.nonos.mesh.gateway.service.LayersHealth;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.LayerStatuses;
import org.nonos.mesh.gateway.service.health.RuntimeCheck;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.local.shared.DiskUsage;
import org.nonos.mesh.local.shared.HealthFinding;
import org.nonos.mesh.local.shared.LayerStatus;
import org.nonos.mesh.local.shared.ProcessUsage;
import org.nonos.mesh.protocol.layer.Layer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Asks all layers and the capsule runtime at the same time how they are. */
public final class HealthService {

    /** A monitor must get its answer before its own timeout, which is often five seconds. */
    private static final Duration MONITOR_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration MAX_AGE = Duration.ofSeconds(1);

    private final LayerCalls calls;
    private final LayersHealth attachments;
    private final RuntimeCheck runtime;
    private final Mono<HealthReport> recent;

    /** @param added what the gateway has to say about the layer */
    private record Reply(Layer layer, boolean reached, LayerStatus status, Optional<Finding> added) {}

    public HealthService(LayerCalls calls, LayersHealth attachments, RuntimeCheck runtime) {
        this.calls = calls;
        this.attachments = attachments;
        this.runtime = runtime;
        this.recent = Mono.defer(() -> report(MONITOR_TIMEOUT)).cache(MAX_AGE);
    }

    /** Returns a report that all callers share for a second, so that requests without a token cannot load the layers. */
    public Mono<HealthReport> recent() {
        return recent;
    }

    /** Makes a new report. A service that does not answer in time becomes a finding. */
    public Mono<HealthReport> report(Duration timeout) {
        return Flux.fromArray(Layer.values())
                .flatMapSequential(layer -> ask(layer, timeout))
                .collectList()
                .zipWith(runtime.answers(MONITOR_TIMEOUT).singleOptional(), HealthService::combine);
    }

    private Mono<Reply> ask(Layer layer, Duration timeout) {
        return LayerStatuses.ask(calls, layer, timeout)
                .map(status -> new Reply(
                        layer,
                        true,
                        status,
                        Optional.of(layer)
                                .filter(attachments.missing()::contains)
                                .map(LayerFindings::detached)))
                .onErrorResume(failure -> {
                    boolean reached = CallFailure.of(failure).isBusy();
                    return Mono.just(new Reply(
                            layer,
                            reached,
                            LayerStatus.getDefaultInstance(),
                            Optional.of(reached ? LayerFindings.busy(layer) : LayerFindings.down(layer))));
                });
    }

    private static HealthReport combine(List<Reply> replies, Optional<Boolean> runtimeAnswers) {
        List<Volume> volumes = group(replies, LayerStatus::hasDisk, status -> volumeKey(status.getDisk()))
                .map(same -> new Volume(
                        same.stream().map(Reply::layer).toList(),
                        same.getFirst().status().getDisk()))
                .toList();
        return new HealthReport(
                replies.stream()
                        .map(reply -> layer(reply, volumes, runtimeAnswers.orElse(true)))
                        .toList(),
                group(
                                replies,
                                LayerStatus::hasProcess,
                                status -> status.getProcess().getId())
                        .map(HealthService::process)
                        .toList(),
                volumes.stream().map(Volume::toJson).toList(),
                runtimeAnswers.isPresent());
    }

    /** Folders on one file system count separately if a quota or a read-only mount makes them differ. */
    private static DiskUsage volumeKey(DiskUsage disk) {
        return disk.toBuilder().clearFreeBytes().build();
    }

    private static Stream<List<Reply>> group(
            List<Reply> replies, Predicate<LayerStatus> included, Function<LayerStatus, Object> key) {
        return replies.stream()
                .filter(reply -> included.test(reply.status()))
                .collect(Collectors.groupingBy(
                        reply -> key.apply(reply.status()), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream();
    }

    private static ProcessJson process(List<Reply> replies) {
        ProcessUsage usage = replies.getFirst().status().getProcess();
        return new ProcessJson(
                replies.stream().map(reply -> reply.layer().id()).toList(),
                usage.getCpuPercent(),
                usage.getMemoryBytes(),
                usage.getMemoryLimitBytes(),
                usage.getHeapBytes(),
                usage.getHeapLimitBytes());
    }

    private static LayerJson layer(Reply reply, List<Volume> volumes, boolean runtimeAnswers) {
        List<HealthFinding> findings = new ArrayList<>(reply.status().getFindingsList());
        reply.added().map(Finding::toProto).ifPresent(findings::add);
        volumes.stream()
                .filter(volume -> volume.layers().contains(reply.layer()))
                .flatMap(volume -> volume.finding().stream())
                .map(Finding::toProto)
                .forEach(findings::add);
        if (reply.layer() == Layer.GATEWAY && !runtimeAnswers) {
            findings.add(LayerFindings.RUNTIME_DOWN.toProto());
        }
        return new LayerJson(
                reply.layer().id(),
                reply.reached() ? "up" : "down",
                reply.status().getFactsMap(),
                findings.stream()
                        .map(it -> new FindingJson(
                                it.getCode(), it.getSeverity().name(), it.getSentence(), it.getRemedy()))
                        .toList());
    }
}
