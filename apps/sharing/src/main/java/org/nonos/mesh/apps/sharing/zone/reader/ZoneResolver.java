package org.nonos.mesh.apps.sharing.zone.reader;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.apps.sharing.zone.remote.HeadClient;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.store.CarriedHeads;
import org.nonos.mesh.apps.sharing.zone.store.ChunkCache;
import org.nonos.mesh.apps.sharing.zone.store.DenyList;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.apps.sharing.zone.store.ZoneCache;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.HeadSelector;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneRefusal;
import org.nonos.mesh.zone.ZoneVersion;

/** Resolves names and looks zones up. It stores the highest head of each zone before using it, and never goes back. */
public final class ZoneResolver {
    private static final int MAX_HEADS = 16_384;

    /** The role for {@link Isolation} of all reading. */
    static final String ROLE = "read";

    /** All follows of a zone should have read a head from a file within this time. */
    private static final long CARRIED_NEWS_MILLIS = Intervals.MINUTE;

    private static final int MAX_CARRIED_NEWS = 256;

    private final ZoneContext context;
    private final ZoneNetwork network;
    private final RowTable<ZoneHead> highest;
    private final CarriedHeads carried;
    private final DenyList denied;
    private final ChunkCache cache;
    private final Function<Petname, Optional<ZoneLink>> names;
    private volatile Function<Petname, Optional<ZoneLink>> followedNames = _ -> Optional.empty();

    private volatile BiConsumer<ZoneAddress, ZoneHead> onHead = (_, _) -> {};
    private volatile Function<ZoneAddress, List<NodeId>> carriers = _ -> List.of();

    /** Holds the steady time at which a file has last brought news of each zone, to this node or to one that it has asked. */
    private final Map<Bytes32, Long> carriedNews = Collections.synchronizedMap(new BoundedMap<>(MAX_CARRIED_NEWS));

    public ZoneResolver(
            ZoneContext context,
            ZoneNetwork network,
            RowTable.Source tables,
            DenyList denied,
            ChunkCache cache,
            Function<Petname, Optional<ZoneLink>> names) {
        this.context = context;
        this.network = network;
        this.highest = tables.openConcealed("highest", RowFormat.HEAD);
        this.carried = new CarriedHeads(tables, context.wallClock());
        this.denied = denied;
        this.cache = cache;
        this.names = name -> names.apply(name).or(() -> followedNames.apply(name));
    }

    /** Lets the links of the node's follows stand for their zones' names, where the node has no other meaning for a name. */
    public void fallBackTo(Function<Petname, Optional<ZoneLink>> followed) {
        followedNames = followed;
    }

    /** Sets what is told of the head of each lookup, before the caller gets it. A {@link ZoneFailure} of the listener fails the lookup. */
    public void tellHeadsTo(BiConsumer<ZoneAddress, ZoneHead> listener) {
        onHead = listener;
    }

    /** Returns the heads that the operator has brought in files. */
    public CarriedHeads carried() {
        return carried;
    }

    /** Sets who names the other nodes that have received a file of a zone. Lookups ask those too. */
    public void askCarriers(Function<ZoneAddress, List<NodeId>> named) {
        carriers = named;
    }

    /** Notes that a file has brought news of the zone. Its directories are probably out of reach, so the next lookups wait only briefly. */
    public void noteCarried(Bytes32 zone) {
        carriedNews.put(zone, context.steadyMillis());
    }

    /** Passes on a head that this node has found by other means than a lookup. */
    public void tell(ZoneAddress address, ZoneHead head) {
        onHead.accept(address, head);
    }

    /** Follows labels to a zone, which is not looked up itself, or to another target. */
    public Resolution resolve(String typed, boolean stale) {
        return resolve(typed, link -> find(link, stale));
    }

    /** The same with the caller's lookups, which it may cache. */
    public Resolution resolve(String typed, Function<ZoneLink, FoundZone> lookup) {
        Resolution state = start(typed);
        while (state instanceof Resolution.Pending pending) {
            state = next(pending, lookup.apply(pending.zone()));
        }
        return state;
    }

    /** Reads a typed name with this node's petnames, and looks nothing up. */
    public Resolution start(String typed) {
        return ZoneFailure.require(Resolution.start(typed, names), ZoneFailure.Reason.BAD_LINK);
    }

    /** Resolves one label with the zone that the caller has looked up. */
    public static Resolution next(Resolution.Pending pending, FoundZone zone) {
        return ZoneFailure.require(pending.next(zone.content()), ZoneFailure.Reason.BAD_LINK);
    }

    /** For a name that must mean a zone. */
    public ZoneLink linkOf(String typed) {
        if (resolve(typed, false) instanceof Resolution.Zone(ZoneLink link)) {
            return link;
        }
        throw new ZoneFailure(
                ZoneFailure.Reason.BAD_LINK,
                "That name refers to a capsule, a service or a node, but a zone is needed here.");
    }

    /** @param stale accept a head that has expired */
    public FoundZone find(ZoneLink link, boolean stale) {
        return find(link, stale, Isolation.of(ROLE, link.address().id().hash()));
    }

    /** With other circuits than those of reading, for a lookup that the node's holder record will follow. */
    public FoundZone find(ZoneLink link, boolean stale, Isolation isolation) {
        return find(link, stale, isolation, Optional.empty());
    }

    /** @param expected is a new head that one node has shown, so that the others need not send it again */
    FoundZone find(ZoneLink link, boolean stale, Isolation isolation, Optional<ZoneHead> expected) {
        Bytes32 zone = link.address().id().hash();
        denied.requireAllowed(zone);
        List<NodeId> contacts = link.contacts().stream().map(Contact::node).toList();
        List<NodeId> askedCarriers = carriers.apply(link.address());
        Optional<ZoneHead> before = stored(zone);
        List<NodeId> mirrors = Stream.of(
                        link.mirrors(),
                        contacts,
                        askedCarriers,
                        expected.map(ZoneHead::mirrors).orElse(List.of()),
                        before.map(ZoneHead::mirrors).orElse(List.of()))
                .flatMap(List::stream)
                .toList();
        HeadAnswers answers = new HeadClient(context, network, isolation)
                .find(
                        link.address().id(),
                        link.min(),
                        mirrors,
                        contacts,
                        expected,
                        sofar -> hasCarriedNews(zone, before, askedCarriers, sofar));
        HeadSelector selector = select(link, answers);
        if (answers.byNode().isEmpty()
                && selector.highest().isEmpty()
                && !contacts.isEmpty()
                && contacts.stream().noneMatch(network.ring()::knows)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNREACHABLE,
                    "The link leads to a server outside this node's mesh; mesh get --dial LINK fetches it from there, and shows that server your IP address.");
        }
        Optional<String> heldBack = network.heldBack(isolation);
        if (selector.highest().isEmpty() && heldBack.isPresent()) {
            throw new ZoneFailure(ZoneFailure.Reason.UNREACHABLE, heldBack.get());
        }
        selector.highest().ifPresent(head -> tell(link.address(), head));
        Decoded<ZoneContent> current = selector.content(context.nowMillis());
        ZoneContent content = ZoneFailure.require(
                stale && ZoneRefusal.of(current) == ZoneRefusal.EXPIRED
                        ? selector.highest().orElseThrow().open(link.address())
                        : current,
                ZoneFailure.Reason.MALFORMED);
        ZoneHead head = selector.highest().orElseThrow();
        List<Destination> holders = Stream.concat(answers.holders(head).stream(), link.mirrors().stream())
                .distinct()
                .map(Destination.Mirror::new)
                .collect(Collectors.toCollection(ArrayList::new));
        content.service()
                .filter(_ -> head.isLive(context.nowMillis()))
                .ifPresent(service -> holders.add(
                        answers.holding(head).isEmpty() ? 0 : holders.size(), new Destination.Owner(service)));
        List<NodeId> witnesses = answers.witnesses(head);
        boolean confirmed = !witnesses.isEmpty() || carried.wasReceivedWithin(head, CarriedHeads.CONFIRMED_MILLIS);
        return new FoundZone(head, content, confirmed, holders, Optional.empty(), isolation, witnesses);
    }

    /** Only a new version counts, because a false carrier could otherwise cut every lookup short with an old head. */
    private boolean hasCarriedNews(Bytes32 zone, Optional<ZoneHead> before, List<NodeId> asked, HeadAnswers answers) {
        Predicate<HeadAnswers.NodeAnswer> isNews = it -> context.accepts(it.head())
                && before.map(old -> it.head().version().compareTo(old.version()) > 0)
                        .orElse(true);
        if (asked.stream().anyMatch(node -> answers.answered(node, isNews))) {
            noteCarried(zone);
        }
        Long notedAtMillis = carriedNews.get(zone);
        return notedAtMillis != null && context.steadyMillis() - notedAtMillis < CARRIED_NEWS_MILLIS;
    }

    /** Returns why routing has let this lookup ask no other node. */
    public Optional<String> heldBack(FoundZone found) {
        return network.heldBack(found.isolation());
    }

    /** Returns whether a lookup's answers may at present be waiting on a slow line. */
    public boolean isLineSlow() {
        return network.isLineSlow();
    }

    /** The highest head that a lookup has found. */
    public Optional<ZoneHead> stored(Bytes32 zone) {
        return highest.get(zone).filter(it -> it.isIn(context.realm()));
    }

    private synchronized HeadSelector select(ZoneLink link, HeadAnswers answers) {
        Bytes32 zone = link.address().id().hash();
        Optional<ZoneHead> before = stored(zone);
        HeadSelector selector = new HeadSelector(link, context.realm(), before);
        Stream.concat(answers.heads(), carried.find(zone).map(CarriedHeads.Carried::head).stream())
                .forEach(head -> selector.offer(head, context.nowMillis()));
        selector.highest().filter(head -> !before.equals(Optional.of(head))).ifPresent(head -> {
            if (before.isEmpty()) {
                makeRoom();
            }
            highest.put(zone, head);
            before.ifPresent(old -> new ZoneCache(cache, zone)
                    .remove(old.packs().stream()
                            .filter(pack -> !head.packs().contains(pack))
                            .toList()));
        });
        return selector;
    }

    /** Forgets only heads whose loss allows no rollback. */
    private void makeRoom() {
        if (highest.keys().size() >= MAX_HEADS) {
            highest.values()
                    .filter(it -> it.version().equals(ZoneVersion.FIRST)
                            || ((it.version().epoch() == 1 || it.isFinal()) && context.isObsolete(it)))
                    .forEach(it -> highest.remove(it.zone().hash()));
        }
        if (highest.keys().size() >= MAX_HEADS) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.LIMIT_REACHED,
                    "This node has reached its limit of " + MAX_HEADS
                            + " zones whose versions it remembers. It cannot read further zones until some of those"
                            + " records are four months old.");
        }
    }

    /** Deletes what was read of a zone; its highest head stays. */
    public void purge(Bytes32 zone) {
        carried.remove(zone);
        highest.get(zone).ifPresent(head -> new ZoneCache(cache, zone).remove(head.packs()));
    }
}
