package org.nonos.mesh.tests.rollout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.nonos.mesh.apps.releases.node.VirtualReports.reportsOf;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.releases.report.ReportedLabel;
import org.nonos.mesh.apps.releases.report.RolloutSummary;
import org.nonos.mesh.apps.releases.signal.FreshReports;
import org.nonos.mesh.apps.releases.signal.HolderClient;
import org.nonos.mesh.apps.releases.signal.SignalInbox;
import org.nonos.mesh.apps.releases.signal.SignalSender;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNodeAccess;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.tests.model.Folders;
import org.springframework.util.FileSystemUtils;

/**
 * Lets rolling servers and their publisher live through releases, deaths and clones, second by second and with the real reports and signals.
 * No two services restart at once, a bad release starts on one server, and a wait that succeeds was true at some moment while it lasted.
 */
final class Fleet implements HolderClient {

    private static final int SERVERS = 3;
    private static final int MAX_WAIT_SECONDS = 120;
    private static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);
    private static final RolloutSummary.Expected EXPECTED = new RolloutSummary.Expected(1, SERVERS);

    enum Event {
        GOOD_RELEASE,
        BAD_RELEASE,
        SERVER_KILLED,
        SERVER_KILLED_DURING_THE_WAIT,
        SERVER_KILLED_WITH_THE_TURN,
        SERVICE_DIES,
        SERVER_CLONED,
        MEMBERS_CHANGED
    }

    final Publisher publisher;
    private final Network network;
    private final Machine home;
    private final RandomGenerator random;
    private final List<FleetServer> servers = new ArrayList<>();
    private final Optional<Maintainers> maintainers;
    private final FreshReports fresh;
    private final Set<Published> bad = new HashSet<>();
    private final Map<Published, Set<FleetServer>> startedOn = new HashMap<>();
    private Runnable eachSecond = () -> {};
    private boolean wasTrue;
    private int successes;

    private Fleet(Path folder, long seed, boolean approvals) {
        random = new SplittableRandom(seed);
        network = new Network(folder.resolve("nodes"), seed, SERVERS + 1);
        home = network.addHub();
        publisher = new Publisher(home, random);
        List<Machine> machines =
                Stream.generate(() -> network.add(false)).limit(SERVERS).toList();
        network.rewire();
        publisher.publishRelease(true, false);
        maintainers = approvals ? Optional.of(publisher.appointMaintainers()) : Optional.empty();
        publisher.publishRelease(true, false);
        fresh = new FreshReports(new SignalSender(
                home.zone.context,
                new VirtualNodeAccess(home.zone).network(),
                this,
                new SignalInbox(network::nowMillis),
                CYCLES));
        List<String> required =
                maintainers.map(Maintainers::policyName).stream().toList();
        machines.forEach(it ->
                servers.add(new FleetServer(this, folder.resolve("web-" + servers.size()), it, required, random)));
    }

    /** Returns how many waits have succeeded. */
    static int live(long seed, boolean approvals) throws IOException {
        Path folder = Folders.createInMemory();
        Fleet fleet = new Fleet(folder, seed, approvals);
        List<Event> deck = new ArrayList<>(List.of(Event.values()));
        Collections.shuffle(deck, fleet.random);
        try {
            fleet.awaitSuccess();
            for (Event event : deck) {
                assertThatCode(() -> fleet.apply(event))
                        .as("%s under seed %d", event, seed)
                        .doesNotThrowAnyException();
            }
            return fleet.successes;
        } finally {
            fleet.servers.forEach(FleetServer::close);
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    /** Releases a public label in an open mesh, where a node that nobody has accepted reports that the release has failed. */
    static void liveBesideAStranger(long seed) throws IOException {
        Path folder = Folders.createInMemory();
        Fleet fleet = new Fleet(folder, seed, false);
        try {
            fleet.awaitSuccess();
            fleet.outlastAStrangersReport();
        } finally {
            fleet.servers.forEach(FleetServer::close);
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    private void outlastAStrangersReport() {
        List<ReportService> readers = Stream.concat(
                        Stream.of(home), servers.stream().map(it -> it.machine))
                .map(it -> reportsOf(it.zone))
                .toList();
        readers.forEach(it -> it.reader().accepted().askWhetherMeshIsOpen(() -> true));
        release(false);
        pass(60);
        assertThat(servers).as("before they have a list").noneMatch(it -> it.service.equals(publisher.label()));

        FollowerReport refusal = new FollowerReport(
                "laptop",
                "folder",
                FollowerReport.State.FAILED,
                publisher.label().map(Published::id),
                Optional.empty(),
                "",
                home.zone.owned("shop").head().version(),
                "");
        reports().send("laptop", label(), refusal, OptionalLong.empty());
        List<NodeId> own =
                servers.stream().map(it -> it.machine.zone.context.self()).toList();
        readers.forEach(it -> it.reader().accepted().change(label(), own, List.of()));

        awaitSuccess();
        assertThat(reports().status(label()).members().ignored()).hasSize(1);
    }

    private void apply(Event event) {
        FleetServer any = servers.get(random.nextInt(SERVERS));
        switch (event) {
            case GOOD_RELEASE -> release(false);
            case BAD_RELEASE -> {
                release(true);
                assertThat(await().outcome(EXPECTED)).isEqualTo(RolloutSummary.Outcome.FAILED);
                pass(MAX_WAIT_SECONDS);
                assertThat(servers).allMatch(it -> it.service.isPresent(), "serves");
                release(false);
            }
            case SERVER_KILLED -> {
                any.kill();
                assertThat(await().count(RolloutSummary.Standing.SILENT)).isEqualTo(1);
                any.boot();
            }
            case SERVER_KILLED_DURING_THE_WAIT -> killOnceUpdated();
            case SERVER_KILLED_WITH_THE_TURN -> killWithTheTurn();
            case SERVICE_DIES -> {
                any.service = Optional.empty();
                assertThat(await().outcome(EXPECTED)).isEqualTo(RolloutSummary.Outcome.FAILED);
                any.repairService();
                pass(15);
            }
            case SERVER_CLONED -> cloneAndForget(any);
            case MEMBERS_CHANGED -> maintainers.ifPresent(this::renewUnderNewMembers);
        }
        awaitSuccess();
    }

    private void release(boolean isBad) {
        publisher.publishRelease(true, false);
        publisher.label().filter(_ -> isBad).ifPresent(bad::add);
        servers.forEach(it -> it.lookUp(false));
    }

    /** The first server dies after its update, so the release never runs everywhere, although each server has reported it. */
    private void killOnceUpdated() {
        release(false);
        eachSecond = () -> servers.stream()
                .filter(it -> it.service.equals(publisher.label())
                        && !it.isWorking()
                        && servers.stream().allMatch(other -> other.alive))
                .filter(it -> servers.stream().anyMatch(other -> other.isWorking() && other.service.isEmpty()))
                .findFirst()
                .ifPresent(FleetServer::kill);
        assertThat(await().count(RolloutSummary.Standing.SILENT)).isEqualTo(1);
        eachSecond = () -> {};
        servers.stream().filter(it -> !it.alive).forEach(FleetServer::boot);
    }

    private void killWithTheTurn() {
        release(false);
        FleetServer first = servers.getFirst();
        first.advance();
        first.folders.tick();
        first.kill();
        pass(4 * 60);
        assertThat(servers)
                .as("while the silent server has the turn")
                .noneMatch(it -> it.service.equals(publisher.label()));
        pass(2 * 60);
        assertThat(servers)
                .filteredOn(it -> it.alive)
                .allMatch(it -> it.service.equals(publisher.label()), "has gone on");
        first.boot();
    }

    private void cloneAndForget(FleetServer original) {
        original.kill();
        original.machine.zone.installation++;
        original.boot();
        pass(5);
        RolloutSummary summary = await();
        assertThat(summary.cloned()).hasSize(1);
        assertThat(summary.count(RolloutSummary.Standing.SILENT)).isEqualTo(1);
        reports()
                .forget(
                        label(),
                        summary.servers().stream()
                                .filter(RolloutSummary.Server::silent)
                                .map(RolloutSummary.Server::id)
                                .toList(),
                        false);
    }

    private void renewUnderNewMembers(Maintainers members) {
        members.replaceMembers();
        Published running = publisher.label().orElseThrow();
        publisher.write(running, members.approve(running));
        assertThat(reports().status(label()).count(RolloutSummary.Standing.BEHIND))
                .as("servers that still accept the former members")
                .isEqualTo(SERVERS);
        servers.forEach(it -> it.lookUp(false));
    }

    boolean isBad(Published release) {
        return bad.contains(release);
    }

    /** Lets the other servers work while this one restarts its service. A server that has never run anything interrupts nothing. */
    void starts(FleetServer server, Published release) {
        boolean restarts = startedOn.values().stream().anyMatch(it -> it.contains(server));
        startedOn.computeIfAbsent(release, _ -> new HashSet<>()).add(server);
        assertThat(isBad(release) ? startedOn.get(release) : Set.of())
                .as("the servers that have started the bad %s", release)
                .hasSizeLessThan(2);
        assertThat(servers)
                .as("the servers whose service is down while %s restarts", server)
                .filteredOn(it -> restarts && it.alive && it.service.isEmpty())
                .hasSizeLessThan(2);
        pass(3);
    }

    private void pass(int seconds) {
        for (int second = 0; second < seconds; second++) {
            tick();
        }
    }

    void tick() {
        network.skip(Intervals.SECOND);
        eachSecond.run();
        servers.forEach(FleetServer::tick);
        wasTrue |= servers.stream().allMatch(it -> it.service.equals(publisher.label()));
    }

    private void awaitSuccess() {
        RolloutSummary summary = await();
        assertThat(summary.outcome(EXPECTED))
                .as("the outcome of %s", summary.servers())
                .isEqualTo(RolloutSummary.Outcome.COMPLETE);
    }

    /** Does what {@code mesh rollout status --wait} does. */
    private RolloutSummary await() {
        String text = Long.toString(random.nextLong());
        wasTrue = false;
        RolloutSummary summary;
        int seconds = 0;
        do {
            summary = fresh.confirm(label(), text, reports().status(label()), EXPECTED);
            if (summary.outcome(EXPECTED) == RolloutSummary.Outcome.COMPLETE) {
                assertThat(wasTrue)
                        .as("the reported success was true at some moment during the wait")
                        .isTrue();
                successes++;
            }
            tick();
        } while (summary.outcome(EXPECTED) == RolloutSummary.Outcome.PENDING && seconds++ < MAX_WAIT_SECONDS);
        return summary;
    }

    private ReportService reports() {
        return reportsOf(home.zone);
    }

    private ReportedLabel label() {
        return reports().labelOf(Publisher.NAME.text());
    }

    @Override
    public boolean offer(NodeId taker, Holder record) {
        return gossip(record);
    }

    @Override
    public boolean gossip(Holder record) {
        servers.stream().filter(it -> it.alive).forEach(it -> it.table.inbox().gossiped(record.encode(), CYCLES));
        return true;
    }

    @Override
    public boolean audit(NodeId holder, Bytes32 capsule) {
        return false;
    }

    @Override
    public List<NodeId> holders(Bytes32 capsule) {
        return List.of();
    }

    @Override
    public long uploadedBytes(Bytes32 capsule) {
        return 0;
    }
}
