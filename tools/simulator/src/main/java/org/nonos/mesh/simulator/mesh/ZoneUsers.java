package org.nonos.mesh.simulator.mesh;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.NodeRoles;
import org.nonos.mesh.apps.sharing.zone.owner.ShareRequest;
import org.nonos.mesh.apps.sharing.zone.reader.ReadTable;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.simulation.VirtualTime;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.ZoneEntry;
import org.nonos.mesh.zone.ZoneLink;

/** People who share a file through the mirrors of two friends, and who look such a zone up by its name and fetch it. */
final class ZoneUsers {
    private static final int MIRRORS = 2;
    private static final long QUOTA_BYTES = 1L << 30;
    private static final long RUNNING_MILLIS = 30_000;

    /** From the wish to share until people read, whether or not the zone has been placed. */
    private static final long READY_MILLIS = 90_000;

    private final Population population;
    private final VirtualTime time;
    private final RandomGenerator random;
    private final Attempts attempts;
    private final Set<SimulatedNode> owners = new HashSet<>();
    private final List<Shared> zones = new ArrayList<>();

    /** @param link empty if sharing has failed */
    private record Shared(
            List<SimulatedNode> mirrors, AtomicReference<String> link, byte[] content, long sinceMillis) {}

    ZoneUsers(Population population, VirtualTime time, RandomGenerator random, Attempts attempts) {
        this.population = population;
        this.time = time;
        this.random = random;
        this.attempts = attempts;
    }

    /** A node shares once: it holds a lock while it checks a ticket, and a second task would block the simulation. */
    void share(int count, int fileBytes) {
        List<SimulatedNode> running = new ArrayList<>(population.honest(RUNNING_MILLIS));
        Collections.shuffle(running, random);
        running.sort(Comparator.comparing(owners::contains));
        for (int i = 0; i < count && running.size() > MIRRORS && owners.add(running.getFirst()); i++) {
            ZoneSide owner = running.getFirst().program().zones();
            Collections.rotate(running, -1);
            byte[] content = new byte[fileBytes];
            new SplittableRandom(zones.size()).nextBytes(content);
            Shared zone = new Shared(
                    List.copyOf(running.subList(0, MIRRORS)), new AtomicReference<>(""), content, time.nowMillis());
            List<Ticket> tickets = zone.mirrors().stream()
                    .map(friend ->
                            friend.program().zones().roles().mirror().grants().invite(QUOTA_BYTES, ""))
                    .toList();
            zones.add(zone);
            owner.run(() -> {
                tickets.forEach(owner.roles()::useMirror);
                zone.link().set(share(owner.roles(), content));
            });
        }
    }

    /** The link names no mirror, so readers depend on the directories. */
    private static String share(NodeRoles owner, byte[] content) {
        try {
            Bytes32 zone = owner.owner()
                    .share(
                            new ShareRequest(Optional.empty(), Optional.empty(), Optional.of(MIRRORS), true, false),
                            sink -> sink.add(
                                    new ZoneEntry("file", ZoneEntry.Kind.FILE, content.length),
                                    new ByteArrayInputStream(content)));
            return ZoneLink.to(owner.owned().latest(zone).orElseThrow().address())
                    .secretText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void read() {
        attempts.plan();
        List<SimulatedNode> running = population.honest(RUNNING_MILLIS);
        List<Shared> ready = zones.stream()
                .filter(zone -> !Collections.disjoint(running, zone.mirrors())
                        && zone.sinceMillis() + READY_MILLIS <= time.nowMillis())
                .toList();
        if (ready.isEmpty()) {
            attempts.skip();
            return;
        }
        Shared zone = ready.get(random.nextInt(ready.size()));
        SimulatedNode reader = running.get(random.nextInt(running.size()));
        Attempts.Attempt attempt = attempts.begin(reader, time);
        ZoneSide side = reader.program().zones();
        side.run(() -> read(side.roles(), Objects.requireNonNull(zone.link().get()), zone.content())
                .ifPresentOrElse(attempt::fail, attempt::succeed));
    }

    /** Returns why it has failed. */
    static Optional<String> read(NodeRoles reader, String linkText, byte[] shared) {
        try {
            ZoneLink link = reader.resolver().linkOf(linkText);
            ReadTable.Read read = reader.reads().open(reader.resolver().find(link, false), "", false);
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            reader.reads()
                    .download(
                            read,
                            files -> read.selection()
                                    .orElseThrow()
                                    .copy(files, 0, 0, (_, _, content) -> content.transferTo(file)));
            return Arrays.equals(file.toByteArray(), shared)
                    ? Optional.empty()
                    : Optional.of("the file differs from the shared one");
        } catch (ZoneFailure e) {
            return Optional.of(e.sentence());
        }
    }
}
