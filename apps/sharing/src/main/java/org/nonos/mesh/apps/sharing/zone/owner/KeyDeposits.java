package org.nonos.mesh.apps.sharing.zone.owner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.NamedKey;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneVersion;

/** Leaves the working keys of named zones with invited mirrors, sealed, so that a backup also recovers zones that are younger than it. */
public final class KeyDeposits {
    /** The row of the secret that seals. Earlier secrets are stored under their hashes. */
    private static final Bytes32 CURRENT = Bytes32.ZERO;

    private static final int MAX_ZONES = 4_096;

    /** @param key empty if there is none, or no secret of this node opens it */
    record Deposit(ZoneHead head, Optional<NamedKey> key) {}

    private record Sent(NodeId mirror, Bytes32 zone) {}

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final TicketTable tickets;
    private final RowTable<Bytes32> secrets;
    private final boolean enabled;
    private final Map<Sent, ZoneVersion> sent = Collections.synchronizedMap(new BoundedMap<>(MAX_ZONES));

    /** The zones that a recovery of all zones has yet to adopt. It has replaced the secret for them already. */
    private final Set<Bytes32> covered = new HashSet<>();

    public KeyDeposits(
            ZoneContext context, ZoneNetwork network, TicketTable tickets, RowTable.Source tables, boolean enabled) {
        this.context = context;
        this.network = network;
        this.tickets = tickets;
        this.secrets =
                tables.open("recovery-secrets", new RowFormat<>((it, out) -> out.bytes32(it), ByteReader::bytes32));
        this.enabled = enabled;
    }

    /** Before a ticket is stored, so that every backup with the ticket has a secret. */
    public synchronized void prepare() {
        if (secrets.get(CURRENT).isEmpty()) {
            replaceSecret();
        }
    }

    /** After a loss or a theft: whoever has the earlier secret gets no key that is made from now on. */
    synchronized void replaceSecret() {
        secrets.get(CURRENT).ifPresent(old -> secrets.put(Hashes.sha256(old.toArray()), old));
        byte[] next = new byte[32];
        context.random().nextBytes(next);
        secrets.put(CURRENT, Hashes.sha256(next));
    }

    /** Replaces the secret once for a recovery that adopts all these zones next, because every earlier secret is kept. */
    synchronized void replaceSecretFor(Set<Bytes32> zones) {
        replaceSecret();
        covered.clear();
        covered.addAll(zones);
    }

    /** Returns whether the secret was replaced for this adoption of the zone. A backup may be made before the next one. */
    synchronized boolean takeReplacement(Bytes32 zone) {
        return covered.remove(zone);
    }

    /**
     * Returns the invited holders that have not stored the key.
     *
     * @param audited holders that have not lost the zone since the last call
     */
    List<NodeId> deposit(OwnedZone zone, List<NodeId> audited, Isolation isolation) {
        List<NodeId> lacking = zone.holders().stream()
                .filter(tickets.invitedFor(zone.hash())::contains)
                .filter(it ->
                        !audited.contains(it) || !zone.head().version().equals(sent.get(new Sent(it, zone.hash()))))
                .toList();
        if (!enabled || zone.name().isEmpty() || lacking.isEmpty()) {
            return List.of();
        }
        WorkingKey key = zone.key();
        if (!key.canFollow(zone.head())) {
            return List.of();
        }
        prepare();
        byte[] sealed = new NamedKey(new Petname(zone.name()), key)
                .seal(secrets.get(CURRENT).orElseThrow(), context.random());
        List<NodeId> failed = new ArrayList<>();
        for (NodeId mirror : lacking) {
            Optional<ZoneReply> reply = network.ask(
                    new Destination.Mirror(mirror),
                    isolation,
                    new ZoneRequest.PutKey(
                            tickets.secretFor(mirror), zone.head().zone(), sealed));
            if (reply.filter(ZoneReply.Done.class::isInstance).isPresent()) {
                sent.put(new Sent(mirror, zone.hash()), zone.head().version());
            } else {
                failed.add(mirror);
            }
        }
        return List.copyOf(failed);
    }

    /** Asks every invited mirror for all that it keeps. Returns those that did not answer to the end. */
    List<NodeId> fetch(Consumer<Deposit> found) {
        tickets.connect();
        return tickets.all().stream()
                .map(TicketTable.HeldTicket::ticket)
                .filter(it -> !fetch(it, found))
                .map(Ticket::mirror)
                .toList();
    }

    private boolean fetch(Ticket ticket, Consumer<Deposit> found) {
        try (ZoneConnection connection =
                network.open(new Destination.Mirror(ticket.mirror()), Isolation.ofTicket(ticket.mirror()))) {
            Bytes32 after = Bytes32.ZERO;
            for (int i = 0; i <= MAX_ZONES; i++) {
                ZoneReply reply = connection.ask(new ZoneRequest.GetKey(ticket.secret(), after));
                if (!(reply instanceof ZoneReply.Key(ZoneHead head, byte[] sealed))
                        || head.zone().hash().compareTo(after) <= 0) {
                    return reply == ZoneReply.Refusal.NOT_HELD;
                }
                after = head.zone().hash();
                if (context.accepts(head)) {
                    found.accept(new Deposit(
                            head,
                            secrets.values()
                                    .flatMap(it -> NamedKey.unseal(sealed, it).asOptional().stream())
                                    .filter(it -> it.key().address().id().equals(head.zone()))
                                    .findFirst()));
                }
            }
        } catch (IOException e) {
            // The caller names the mirror.
        }
        return false;
    }
}
