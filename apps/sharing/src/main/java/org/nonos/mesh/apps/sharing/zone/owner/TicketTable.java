package org.nonos.mesh.apps.sharing.zone.owner;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.Mailbox;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.message.Fields;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.DirectChoice;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.store.DirectTable;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.Reach;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneLink;

/** The mirrors that have invited this node, and the order in which an owner asks mirrors. */
public final class TicketTable {

    /** @param quota what the mirror said when it last answered; 0 once it has revoked the ticket */
    public record HeldTicket(Ticket ticket, Optional<ZoneReply.Quota> quota) {}

    private static final RowFormat<HeldTicket> FORMAT = new RowFormat<>(
            (held, out) -> Fields.writeList(
                    out.text(held.ticket().secretText()),
                    held.quota().stream().toList(),
                    it -> out.u63(it.quotaBytes()).u63(it.usedBytes())),
            in -> new HeldTicket(
                    RowFormat.stored(Ticket.parse(in.text(RowFormat.MAX_LENGTH))),
                    Fields.readList(in, 1, () -> new ZoneReply.Quota(in.u63(), in.u63())).stream()
                            .findFirst()));

    private static final long REFRESH_MILLIS = 10 * Intervals.SECOND;
    private static final long REFRESH_TIMEOUT_MILLIS = 2 * Intervals.SECOND;

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final RowTable<HeldTicket> table;
    private final AtomicLong refreshAtMillis = new AtomicLong(Long.MIN_VALUE);
    private final DirectTable direct;

    /** For the zones that do not use all tickets. */
    private final RowTable<List<NodeId>> chosen;

    /** A share's choice applies while the share runs, but it is stored only at the share's commit point. */
    private final Map<Bytes32, MirrorChoice> proposed = new ConcurrentHashMap<>();

    private final Object choosing = new Object();

    public TicketTable(ZoneContext context, ZoneNetwork network, RowTable.Source tables) {
        this.context = context;
        this.network = network;
        this.table = tables.open("tickets", FORMAT);
        this.direct = new DirectTable(tables);
        this.chosen = tables.open(
                "chosen-mirrors",
                new RowFormat<>((nodes, out) -> MirrorChoice.writeMirrors(out, nodes), MirrorChoice::readMirrors));
    }

    public DirectTable direct() {
        return direct;
    }

    /** Checks the request's mirrors and route, and uses them for the zone until they are committed or discarded. */
    void propose(Bytes32 zone, ShareRequest request, boolean isNew) {
        request.mirrors().ifPresent(it -> checkMirrors(zone, it, isNew));
        Set<NodeId> invited = request.mirrors().orElseGet(() -> Set.copyOf(invitedFor(zone)));
        proposed.put(zone, new MirrorChoice(request.mirrors().map(List::copyOf), directTo(invited, request.direct())));
    }

    /** Only a new zone can choose: a mirror that has had a zone knows it, and follows it by itself. */
    private void checkMirrors(Bytes32 zone, Set<NodeId> mirrors, boolean isNew) {
        if (!mirrors.stream().allMatch(this::isInvitedBy)) {
            throw noTicket();
        }
        if (!isNew && !mirrors.equals(Set.copyOf(invitedFor(zone)))) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NOT_APPLICABLE,
                    "This zone is already stored on other mirrors, and --mirror (mirrors over REST) applies only to a new link;"
                            + " leave out --mirror, or share under a new name.");
        }
    }

    /** Only invited mirrors are used directly: they know the ticket's user already, and open ones are strangers. */
    private Set<NodeId> directTo(Set<NodeId> invited, DirectChoice choice) {
        if (choice == DirectChoice.DIRECT && invited.isEmpty()) {
            throw ZoneFailure.conflict(
                    ErrorCodes.NO_SUITABLE_MIRROR,
                    "A direct share goes to a mirror that has invited you, and there is none; run mesh mirror use TICKET, or leave out --direct.");
        }
        return switch (choice) {
            case DIRECT -> invited;
            case CIRCUITS -> Set.of();
            case REMEMBERED ->
                direct.remembered().stream().filter(invited::contains).collect(Collectors.toSet());
        };
    }

    /** Returns the choice that applies to the zone now. */
    MirrorChoice choiceOf(Bytes32 zone) {
        return Optional.ofNullable(proposed.get(zone))
                .orElseGet(() -> new MirrorChoice(Optional.empty(), direct.of(zone)));
    }

    /** Returns whether committing the proposal would change anything. */
    boolean proposesChange(Bytes32 zone) {
        MirrorChoice choice = choiceOf(zone);
        return !choice.direct().equals(direct.of(zone))
                || (choice.only().isPresent() && chosen.get(zone).isEmpty());
    }

    /** @param staged is stored if the node has restarted since the proposal */
    void commit(Bytes32 zone, MirrorChoice staged) {
        synchronized (choosing) {
            MirrorChoice choice = proposed.getOrDefault(zone, staged);
            choice.only().ifPresent(it -> chosen.put(zone, it));
            direct.choose(zone, choice.direct());
            proposed.remove(zone);
        }
    }

    void discard(Bytes32 zone) {
        proposed.remove(zone);
    }

    /** Stops using the mirror without relays, also for shares that are running. */
    public void stopDirect(NodeId mirror) {
        synchronized (choosing) {
            proposed.replaceAll((_, choice) -> choice.withoutDirect(mirror));
            direct.forget(mirror);
        }
    }

    /** Forgets what was chosen for a zone. */
    void forget(Bytes32 zone) {
        direct.choose(zone, Set.of());
        chosen.remove(zone);
    }

    /** The mirrors whose tickets the zone uses, in a stable order. */
    List<NodeId> invitedFor(Bytes32 zone) {
        Optional<List<NodeId>> only = Optional.ofNullable(proposed.get(zone))
                .flatMap(MirrorChoice::only)
                .or(() -> chosen.get(zone));
        return table.keys().stream()
                .sorted()
                .map(NodeId::new)
                .filter(node -> only.map(it -> it.contains(node)).orElse(true))
                .toList();
    }

    /** An invited mirror knows which zones have one owner, so vanguards for each of those would only multiply its chances. */
    Isolation isolationOf(Bytes32 zone) {
        Isolation own = Isolation.of("own", zone).directTo(choiceOf(zone).direct());
        return own.withVanguardsOf(
                invitedFor(zone).stream().findFirst().map(Isolation::ofTicket).orElse(own));
    }

    /** A ticket whose mirror does not answer is kept; one that it rejects is not. */
    public synchronized HeldTicket add(Ticket ticket) {
        Bytes32 key = ticket.mirror().key();
        if (ticket.mirror().equals(context.self())) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_TICKET,
                    "This node made that ticket itself; use it on the node that shares.");
        }
        if (!table.keys().contains(key) && table.keys().size() >= HeadSettings.MAX_MIRRORS) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "This node has reached its limit of " + HeadSettings.MAX_MIRRORS
                            + " mirrors; remove one with mesh mirror forget.");
        }
        Optional<ZoneReply> reply = ticket.contact().map(this::join).orElse(true) ? check(ticket) : Optional.empty();
        if (reply.equals(Optional.of(ZoneReply.Refusal.NO_CONSENT))) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_TICKET,
                    "The mirror has revoked this ticket, or has suspended it after a restore; ask its operator.");
        }
        HeldTicket held = new HeldTicket(
                ticket, reply.filter(ZoneReply.Quota.class::isInstance).map(ZoneReply.Quota.class::cast));
        table.put(key, held);
        return held;
    }

    /** Returns whether the mirror can be asked now. */
    private boolean join(Contact mirror) {
        if (mirror.realmTag() != NodeFacts.tagOf(context.realm())) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_TICKET,
                    "The mirror is in another realm than this node; use the ticket with a new folder (--data), or start this node with mesh.realm="
                            + Realm.ofTag(mirror.realmTag()).name() + ".");
        }
        LinkEnd failure =
                network.dial(needsDial(mirror) ? List.of(mirror) : List.of()).get(mirror.node());
        if (failure == LinkEnd.PINNED_KEY_CHANGED) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.BAD_TICKET,
                    "The ticket contains a post-quantum key that differs from the one that its mirror has"
                            + " shown, so one of the two is forged; ask for a new ticket.");
        }
        return failure == null || network.ring().knows(mirror.node());
    }

    /** The mirrors that had to be dialled. */
    record Dials(List<NodeId> answered, Set<NodeId> failed) {}

    /** Enters the meshes of all mirrors; blocks until each has answered or failed. */
    Dials connect() {
        List<Contact> dialled = contacts().filter(this::needsDial).toList();
        Set<NodeId> failed = network.dial(dialled).keySet();
        return new Dials(
                dialled.stream()
                        .map(Contact::node)
                        .filter(it -> !failed.contains(it))
                        .toList(),
                failed);
    }

    /** Where circuits reach a mirror and hide this node from it, a dial would only give the node away. */
    private boolean needsDial(Contact mirror) {
        return network.ring().isSmall() || !network.ring().knows(mirror.node());
    }

    /** Of the invited mirrors that the zone's head names, in a stable order. Where not all fit into a link, those that have the files. */
    public List<Contact> contactsFor(OwnedZone zone) {
        return contacts()
                .filter(it -> zone.head().mirrors().contains(it.node()))
                .sorted(Comparator.comparing((Contact it) -> !zone.holders().contains(it.node()))
                        .thenComparing(it -> Reach.of(it.endpoints()), Comparator.reverseOrder())
                        .thenComparing(Contact::node))
                .limit(ZoneLink.MAX_CONTACTS)
                .sorted(Comparator.comparing(Contact::node))
                .toList();
    }

    private Stream<Contact> contacts() {
        return table.values()
                .flatMap(it -> it.ticket().contact().stream())
                .filter(it -> it.realmTag() == NodeFacts.tagOf(context.realm()));
    }

    public synchronized void remove(NodeId mirror) {
        if (!isInvitedBy(mirror)) {
            throw noTicket();
        }
        stopDirect(mirror);
        table.remove(mirror.key());
    }

    private static ZoneFailure noTicket() {
        return new ZoneFailure(
                ZoneFailure.Reason.NOT_FOUND,
                "This node has no ticket for that mirror; mesh mirror list shows those that it has.");
    }

    /**
     * Asks the mirrors for their quotas unless it has just done so, and waits briefly for them.
     *
     * @param onDoubt is given each mirror whose answer shows that it may have deleted copies; it may block
     */
    public List<HeldTicket> refreshed(Consumer<NodeId> onDoubt) {
        long now = context.steadyMillis();
        List<HeldTicket> asked =
                refreshAtMillis.getAndUpdate(due -> due <= now ? now + REFRESH_MILLIS : due) <= now ? all() : List.of();
        Mailbox<HeldTicket> ended = context.executor().newMailbox();
        asked.forEach(held -> context.executor().execute(() -> {
            try {
                check(held.ticket())
                        .flatMap(reply -> update(held.ticket(), reply))
                        .filter(quota -> quota.quotaBytes() == 0
                                || held.quota()
                                        .filter(before -> quota.usedBytes() < before.usedBytes())
                                        .isPresent())
                        .ifPresent(_ -> onDoubt.accept(held.ticket().mirror()));
            } finally {
                ended.put(held);
            }
        }));
        asked.forEach(_ -> ended.take(now + REFRESH_TIMEOUT_MILLIS - context.steadyMillis()));
        return all();
    }

    private Optional<ZoneReply> check(Ticket ticket) {
        return network.ask(
                new Destination.Mirror(ticket.mirror()),
                Isolation.ofTicket(ticket.mirror()),
                new ZoneRequest.CheckTicket(ticket.secret()));
    }

    private synchronized Optional<ZoneReply.Quota> update(Ticket ticket, ZoneReply reply) {
        if ((reply == ZoneReply.Refusal.NO_CONSENT ? new ZoneReply.Quota(0, 0) : reply) instanceof ZoneReply.Quota quota
                && Arrays.equals(secretFor(ticket.mirror()), ticket.secret())) {
            table.put(ticket.mirror().key(), new HeldTicket(ticket, Optional.of(quota)));
            return Optional.of(quota);
        }
        return Optional.empty();
    }

    public List<HeldTicket> all() {
        return table.values().toList();
    }

    boolean isEmpty() {
        return table.keys().isEmpty();
    }

    boolean isInvitedBy(NodeId mirror) {
        return table.keys().contains(mirror.key());
    }

    /** Empty for a mirror without a ticket. */
    byte[] secretFor(NodeId mirror) {
        return table.get(mirror.key()).map(it -> it.ticket().secret()).orElse(new byte[0]);
    }

    /** Invited mirrors, then open ones that have had the zone, then open ones in ring order. Never this node: a head would name it. */
    List<NodeId> candidates(ZoneId zone, Collection<NodeId> earlier) {
        List<NodeId> open = network.ring().openMirrors(zone, context.nowMillis()).stream()
                .filter(node -> !isInvitedBy(node))
                .toList();
        return Stream.of(invitedFor(zone.hash()).stream(), earlier.stream().filter(open::contains), open.stream())
                .flatMap(it -> it)
                .distinct()
                .filter(node -> !node.equals(context.self()))
                .toList();
    }
}
