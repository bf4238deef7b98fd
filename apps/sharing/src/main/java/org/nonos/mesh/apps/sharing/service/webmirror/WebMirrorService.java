package org.nonos.mesh.apps.sharing.service.webmirror;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import org.nonos.mesh.admin.node.CheckJson;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.mirror.WebMirror;
import org.nonos.mesh.gateway.service.health.DoctorCheck;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.traffic.MonthlyTraffic;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.http.AllowedHosts;
import org.nonos.mesh.kit.local.LocalServer;
import org.springframework.context.SmartLifecycle;

/** Runs the listener if the node has a public address, and reports on it. */
final class WebMirrorService implements SmartLifecycle, FindingSource, DoctorCheck {
    private record Started(WebListener listener, AddressCheck check) {}

    private final WebMirrorProperties properties;
    private final AllowedHosts hosts;
    private final ZoneContext context;
    private final WebMirror mirror;
    private final MonthlyTraffic traffic;
    private final WebMetrics metrics;
    private volatile Optional<Started> started = Optional.empty();

    WebMirrorService(
            WebMirrorProperties properties,
            AllowedHosts hosts,
            ZoneContext context,
            WebMirror mirror,
            MonthlyTraffic traffic,
            MeterRegistry registry) {
        this.traffic = traffic;
        this.properties = properties;
        this.hosts = hosts;
        this.context = context;
        this.mirror = mirror;
        this.metrics = new WebMetrics(registry, mirror.budgets()::countSpent);
    }

    @Override
    public void start() {
        started = properties.publicAddress().map(address -> {
            ReaderFiles files =
                    ReaderFiles.load(properties.contact(), context.random().nextLong());
            WebListener listener =
                    new WebListener(properties, hosts, files, mirror, metrics, context.steadyClock(), traffic::admit);
            mirror.offerAt(address);
            return new Started(listener, new AddressCheck(address.url(), listener.port(), files));
        });
    }

    @Override
    public void stop() {
        started.ifPresent(it -> it.listener().close());
        started = Optional.empty();
        mirror.save();
    }

    @Override
    public boolean isRunning() {
        return started.isPresent();
    }

    /** Before peers or the admin API can ask for the address. */
    @Override
    public int getPhase() {
        return LocalServer.PHASE;
    }

    @Override
    public void refresh(Findings findings) {
        findings.when(
                isRunning() && mirror.budgets().countSpent() > 0,
                Finding.warning(
                        "GATEWAY-WEB-BUDGET-SPENT",
                        "A ticket has used up its traffic for this month, so its links do not open in browsers.",
                        "Run mesh mirror list to find the ticket, and mesh mirror web GRANT SIZE to raise its limit."));
    }

    @Override
    public Optional<CheckJson> run() {
        return started.map(it -> it.check().run());
    }
}
