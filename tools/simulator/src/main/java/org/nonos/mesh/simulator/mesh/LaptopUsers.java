package org.nonos.mesh.simulator.mesh;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneLink;

/** People who share files from their laptops through their servers, read each other's links, and withdraw some. */
final class LaptopUsers {
    private static final long RUNNING_MILLIS = 30_000;
    private static final long QUOTA_BYTES = 1L << 30;
    private static final int FILE_BYTES = 20_000;
    /** With more, a person withdraws the oldest. */
    private static final int MAX_LIVE_ZONES = 2;

    private final Population population;
    private final Households households;
    private final VirtualTime time;
    private final RandomGenerator random;
    private final RunResult result;
    private final List<Shared> live = new ArrayList<>();
    private final List<Shared> withdrawn = new ArrayList<>();
    /** An owner holds locks while it waits, so a second task of its node would block the simulation. */
    private final Map<SimulatedNode, NodeProgram> busy = new HashMap<>();

    record Shared(SimulatedNode owner, SimulatedNode mirror, ZoneLink link, byte[] content) {}

    LaptopUsers(
            Population population, Households households, VirtualTime time, RandomGenerator random, RunResult result) {
        this.population = population;
        this.households = households;
        this.time = time;
        this.random = random;
        this.result = result;
    }

    private <T> Optional<T> any(Stream<T> candidates) {
        List<T> all = candidates.toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
    }

    void share() {
        result.shares().plan();
        any(population.honest(RUNNING_MILLIS).stream()
                        .filter(node -> households.serversOf(node).stream().anyMatch(SimulatedNode::isAlive))
                        .filter(node -> !node.program().equals(busy.get(node))))
                .ifPresentOrElse(this::share, result.shares()::skip);
    }

    private void share(SimulatedNode owner) {
        List<SimulatedNode> mirrors = households.serversOf(owner).stream()
                .filter(SimulatedNode::isAlive)
                .toList();
        Attempts.Attempt attempt = result.shares().begin(owner, mirrors.getFirst(), time);
        NodeRoles roles = owner.program().zones().roles();
        List<Ticket> tickets = mirrors.stream()
                .filter(_ -> roles.tickets().all().isEmpty())
                .map(LaptopUsers::ticketOf)
                .toList();
        byte[] content = new byte[FILE_BYTES];
        random.nextBytes(content);
        busy.put(owner, owner.program());
        owner.program().zones().run(() -> {
            try {
                tickets.forEach(roles::useMirror);
                Bytes32 zone = write(roles, content);
                ZoneStatus status = awaitPlaced(roles, zone);
                if (status.state() == ZoneStatus.State.MIRRORED) {
                    attempt.succeed();
                    OwnedZone owned = roles.owned().require(zone);
                    ZoneLink link =
                            ZoneLink.to(owned.address()).plus(roles.tickets().contactsFor(owned));
                    live.add(new Shared(owner, mirrors.getFirst(), link, content));
                    withdrawOldest(owner, roles);
                } else {
                    attempt.fail("no mirror has taken the share");
                }
            } catch (ZoneFailure e) {
                attempt.fail(e.sentence());
            } finally {
                busy.remove(owner);
            }
        });
    }

    private static Ticket ticketOf(SimulatedNode server) {
        Contact contact = new Contact(
                server.id(),
                NodeFacts.tagOf(MeshSettings.REALM),
                Optional.empty(),
                Endpoint.parse(server.endpoint()).asOptional().stream().toList());
        return server.program()
                .zones()
                .roles()
                .mirror()
                .grants()
                .invite(QUOTA_BYTES, "")
                .with(contact);
    }

    private static Bytes32 write(NodeRoles roles, byte[] content) {
        try {
            return roles.owner()
                    .share(
                            new ShareRequest(Optional.empty(), Optional.empty(), Optional.empty(), true, false),
                            sink -> sink.add(
                                    new ZoneEntry("file", ZoneEntry.Kind.FILE, content.length),
                                    new ByteArrayInputStream(content)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ZoneStatus awaitPlaced(NodeRoles roles, Bytes32 zone) {
        roles.ownerUpkeep().statuses().awaitPlaced(zone);
        return roles.ownerUpkeep().statuses().of(zone);
    }

    /** Only a withdrawal without a warning is acknowledged. */
    private void withdrawOldest(SimulatedNode owner, NodeRoles roles) {
        List<Shared> own =
                live.stream().filter(zone -> zone.owner().equals(owner)).toList();
        if (own.size() > MAX_LIVE_ZONES) {
            Shared oldest = own.getFirst();
            live.remove(oldest);
            Bytes32 zone = roles.owner()
                    .withdraw(roles.owned().require(oldest.link().address().id().hash()));
            if (awaitPlaced(roles, zone).warnings().isEmpty()) {
                withdrawn.add(oldest);
            }
        }
    }

    /** One whose mirror runs. */
    Optional<Shared> anyZone() {
        return any(live.stream().filter(zone -> zone.mirror().isAlive()));
    }

    private Optional<SimulatedNode> readerOf(Shared zone) {
        return any(population.honest(RUNNING_MILLIS).stream()
                .filter(node -> !node.equals(zone.owner()) && !node.equals(zone.mirror()))
                .filter(node -> households.areTogether(node, zone.mirror())));
    }

    void read() {
        result.reads().plan();
        Optional<Shared> zone = anyZone();
        zone.flatMap(this::readerOf)
                .ifPresentOrElse(
                        reader -> read(reader, zone.orElseThrow(), result.reads(), () -> {}), result.reads()::skip);
    }

    void read(SimulatedNode reader, Shared zone, Attempts attempts, Runnable then) {
        Attempts.Attempt attempt = attempts.begin(reader, zone.mirror(), time);
        open(reader, zone, failure -> {
            if (live.contains(zone)) {
                failure.ifPresentOrElse(attempt::fail, attempt::succeed);
            } else {
                attempt.abandon();
            }
            then.run();
        });
    }

    void readWithdrawn() {
        any(withdrawn.stream().filter(zone -> zone.mirror().isAlive()))
                .ifPresent(zone -> readerOf(zone)
                        .ifPresent(reader -> open(
                                reader,
                                zone,
                                failure -> result.look(Invariant.WITHDRAWN, failure.isPresent(), reader::toString))));
    }

    private static void open(SimulatedNode reader, Shared zone, Consumer<Optional<String>> failure) {
        ZoneSide side = reader.program().zones();
        side.run(() -> failure.accept(ZoneUsers.read(side.roles(), zone.link().secretText(), zone.content())));
    }
}
