package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.rendezvous.ExposedService;
import org.nonos.mesh.simulation.VirtualTime;

/** People who host hidden services, and who visit them. */
final class Visitors {

    /** From a node's start, or a service's, until it takes part in visits. */
    private static final long READY_MILLIS = 30_000;

    private final Population population;
    private final VirtualTime time;
    private final RandomGenerator random;
    private final Attempts attempts;
    private final List<Site> sites = new ArrayList<>();

    private record Site(SimulatedNode host, ServiceAddress address, long sinceMillis) {}

    Visitors(Population population, VirtualTime time, RandomGenerator random, Attempts attempts) {
        this.population = population;
        this.time = time;
        this.random = random;
        this.attempts = attempts;
    }

    /** On the oldest nodes that run, in turn. */
    void host(int count) {
        List<SimulatedNode> running = population.honest(0);
        for (int i = 0; i < count && !running.isEmpty(); i++) {
            host(running.get(sites.size() % running.size()));
        }
    }

    void host(SimulatedNode host) {
        ExposedService service = new ExposedService(
                HexFormat.of().toHexDigits(random.nextLong()), false, ServiceSide.PORT, ServiceSide.PORT, List.of());
        host.exposed().add(service);
        sites.add(new Site(host, host.program().services().expose(service), time.nowMillis()));
    }

    /** A first visit: it shares nothing with the others. */
    void visit(BiPredicate<SimulatedNode, SimulatedNode> together) {
        attempts.plan();
        List<SimulatedNode> running = population.honest(READY_MILLIS);
        List<Site> ready = sites.stream()
                .filter(site -> running.contains(site.host()) && site.sinceMillis() + READY_MILLIS <= time.nowMillis())
                .toList();
        if (ready.isEmpty()) {
            attempts.skip();
            return;
        }
        Site site = ready.get(random.nextInt(ready.size()));
        List<SimulatedNode> near = running.stream()
                .filter(node -> together.test(site.host(), node))
                .toList();
        SimulatedNode visitor = near.get(random.nextInt(near.size()));
        visitor.program()
                .services()
                .visit(site.address(), "visit" + attempts.planned(), attempts.begin(visitor, site.host(), time));
    }
}
