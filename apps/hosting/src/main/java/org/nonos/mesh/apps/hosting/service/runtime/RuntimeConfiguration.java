package org.nonos.mesh.apps.hosting.service.runtime;

import com.google.common.base.Suppliers;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.apps.hosting.service.site.SiteServer;
import org.nonos.mesh.capsule.runner.V8Library;
import org.nonos.mesh.capsule.sandbox.ChildProcesses;
import org.nonos.mesh.capsule.sandbox.RunnerPipe;
import org.nonos.mesh.capsule.sandbox.RuntimeProbe;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.expose.ExposeHandler;
import org.nonos.mesh.gateway.service.feature.GatewayFeature;
import org.nonos.mesh.gateway.service.health.DoctorCheck;
import org.nonos.mesh.gateway.service.health.RuntimeCheck;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.gateway.service.key.SecretGuard;
import org.nonos.mesh.gateway.service.proof.ProofPolicy;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** Wires the running of capsules. No process starts before one is asked for. */
@GatewayFeature
@EnableConfigurationProperties(RuntimeProperties.class)
public class RuntimeConfiguration {

    @Bean
    RunnerPipe.Origin gatewayRunners(RuntimeProperties properties, IdentityCustody gatewayIdentity) {
        Path socket = properties.runtimeSocket();
        return socket == null
                ? new ChildProcesses(gatewayIdentity.folder().path().resolve(RuntimeProperties.SCRATCH_FOLDER))
                : () -> RunnerPipe.connect(socket);
    }

    @Bean
    RuntimeCheck gatewayRuntimeCheck(RuntimeProperties properties) {
        Path socket = properties.runtimeSocket();
        return timeout -> socket == null
                ? Mono.empty()
                : Mono.fromFuture(() -> CompletableFuture.supplyAsync(
                        () -> RuntimeProbe.answers(socket, timeout), Thread::startVirtualThread));
    }

    @Bean
    DoctorCheck gatewaySandboxCheck(RuntimeProperties properties) {
        return () -> properties.runtimeSocket() != null || V8Library.isSupported()
                ? Optional.empty()
                : Optional.of(
                        new CheckJson(
                                "system",
                                "There is no seccomp filter for this system, and so no V8: only small programs run, and only the WebAssembly engine confines them.",
                                "A program without a required proof runs only with --allow unconfined. Run untrusted capsules on Linux on x86-64, or under Compose."));
    }

    @Bean
    CapsuleClient gatewayCapsules(LayerCalls layers) {
        return new CapsuleClient(layers);
    }

    @Bean
    SandboxPool gatewaySandboxes(
            CapsuleClient capsules,
            RunnerPipe.Origin runners,
            RuntimeProperties properties,
            Findings gatewayFindings,
            ProofPolicy proofs,
            MeterRegistry registry) {
        SandboxPool pool =
                new SandboxPool(capsules, runners, properties.runtimeSocket() != null, gatewayFindings, proofs);
        Gauge.builder("mesh.gateway.sandboxes", pool, SandboxPool::size)
                .description("Processes that hold a capsule")
                .register(registry);
        return pool;
    }

    @Bean
    RunTable gatewayRuns(SandboxPool sandboxes, LocalChannels channels, MeterRegistry registry) {
        return new RunTable(sandboxes, channels.clock(), registry);
    }

    @Bean
    RecordService gatewayRunRecords(CapsuleClient capsules, RunTable runs, SecretGuard secrets) {
        return new RecordService(capsules, runs, secrets);
    }

    @Bean
    HostRuns gatewayHostRuns(CapsuleClient capsules, RunningTree tree) {
        return new HostRuns(capsules, tree);
    }

    @Bean
    SiteServer gatewaySiteServer(MeterRegistry registry) {
        return new SiteServer(Counter.builder("mesh.gateway.capsule.requests")
                .description("Requests to sites and web capsules")
                .register(registry));
    }

    @Bean
    CapsuleSites gatewayCapsuleSites(CapsuleClient capsules, SandboxPool sandboxes) {
        return new CapsuleSites(capsules, sandboxes);
    }

    @Bean
    CapsuleServer gatewayCapsuleServer(
            SiteServer server, CapsuleSites sites, SandboxPool sandboxes, LocalChannels channels) {
        return new CapsuleServer(server, sites, sandboxes, channels.clock());
    }

    @Bean
    SiteNameTable gatewaySiteNames(IdentityCustody identity) {
        return new SiteNameTable(identity.folder().path());
    }

    @Bean
    HostedCapsules gatewayHostedCapsules(
            IdentityCustody identity,
            CapsuleClient capsules,
            SandboxPool sandboxes,
            CapsuleServer server,
            ExposeHandler exposed,
            FollowedSites followed) {
        return new HostedCapsules(identity.folder().path(), capsules, sandboxes, server, exposed, followed);
    }

    @Bean
    FollowedSites gatewayFollowedSites(
            CapsuleServer server,
            ExposeHandler exposed,
            ObjectProvider<AdjacentSites> adjacent,
            RuntimeProperties properties,
            AllowedHosts hosts,
            MeterRegistry registry) {
        return new FollowedSites(
                server,
                exposed,
                Suppliers.memoize(() -> adjacent.getIfAvailable(() -> AdjacentSites.NONE)),
                address -> Optional.of(hosts).filter(_ -> properties.checksHostsAt(address)),
                registry);
    }

    @Bean
    RunningTree gatewayRunningTree(
            IdentityCustody identity, CapsuleClient capsules, RunTable runs, HostedCapsules hosted) {
        return new RunningTree(
                capsules,
                runs,
                hosted,
                identity.key().deriveSecret("running-tree"),
                identity.key().nodeId().onionAddress().text());
    }

    @Bean(destroyMethod = "dispose")
    Disposable gatewayRuntimeUpkeep(
            RunningTree tree,
            SandboxPool sandboxes,
            CapsuleSites sites,
            CapsuleClient capsules,
            HostedCapsules hosted) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofVirtual().name("mesh-gateway-runtime").factory());
        timer.scheduleWithFixedDelay(new PeriodicTask(tree::follow), 1, 1, TimeUnit.SECONDS);
        timer.scheduleWithFixedDelay(new PeriodicTask(sandboxes::sweep), 1, 1, TimeUnit.MINUTES);
        timer.scheduleWithFixedDelay(new PeriodicTask(sites::sweep), 1, 1, TimeUnit.MINUTES);
        timer.scheduleWithFixedDelay(
                new PeriodicTask(new DenialSweep(capsules, sandboxes, hosted)), 5, 5, TimeUnit.SECONDS);
        return timer::shutdownNow;
    }
}
