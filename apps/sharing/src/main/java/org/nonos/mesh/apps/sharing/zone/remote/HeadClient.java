package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneVersion;

/** Looks heads up at directories and mirrors, and brings heads to them. */
public record HeadClient(ZoneContext context, ZoneNetwork network, Isolation isolation) {
    private static final int READ_QUORUM = 3;
    private static final int MAX_MIRRORS_ASKED = 24;

    /** How long stragglers are awaited once somebody has answered. */
    private static final long CONFIRM_MILLIS = 9 * Intervals.SECOND;

    /** The same after one of a link's contacts has the head: its directories may be laptops that sleep. */
    private static final long AFTER_CONTACT_MILLIS = 2 * Intervals.SECOND;

    private static final long TIMEOUT_MILLIS = 30 * Intervals.SECOND;
    private static final long PEEK_MILLIS = Intervals.SECOND;

    /** Returns once a quorum of directories and one mirror have shown a head of at least that version. */
    public HeadAnswers find(ZoneId zone, ZoneVersion min, Collection<NodeId> mirrors) {
        return find(zone, min, mirrors, List.of());
    }

    /**
     * Like {@link #find}, but waits until the answers {@linkplain HeadAnswers#hasQuorum have a quorum}. Three directories are enough for
     * a reader, but they are no majority of six, and a writer must not miss a higher head.
     */
    public HeadAnswers findForWriting(ZoneId zone, Collection<NodeId> mirrors) {
        return lookUp(
                zone,
                Optional.empty(),
                network.ring().directories(zone),
                mirrors,
                List.of(),
                it -> context.accepts(it.head()),
                _ -> false,
                true);
    }

    /** @param contacts those of the mirrors that the link leads to; they are asked over circuits like all others */
    public HeadAnswers find(ZoneId zone, ZoneVersion min, Collection<NodeId> mirrors, List<NodeId> contacts) {
        return find(zone, min, mirrors, contacts, Optional.empty(), _ -> false);
    }

    /** Asks one node for its head. */
    public Optional<ZoneHead> peek(ZoneId zone, NodeId node) {
        ParallelRequest request = send(new ZoneRequest.GetHead(zone, Bytes32.ZERO), List.of(node), List.of());
        return request.next(PEEK_MILLIS)
                .or(() -> network.isLineSlow() ? request.next(TIMEOUT_MILLIS) : Optional.empty())
                .flatMap(ParallelRequest.Outcome::reply)
                .flatMap(it -> answerOf(it, zone, Optional.empty()))
                .map(HeadAnswers.NodeAnswer::head);
    }

    /**
     * @param expected is a head that the nodes confirm by its hash instead of sending it
     * @param hasCarried says whether a head from a file is at hand, after which silent nodes are awaited only briefly
     */
    public HeadAnswers find(
            ZoneId zone,
            ZoneVersion min,
            Collection<NodeId> mirrors,
            List<NodeId> contacts,
            Optional<ZoneHead> expected,
            Predicate<HeadAnswers> hasCarried) {
        return lookUp(
                zone,
                expected,
                network.ring().directories(zone),
                mirrors,
                contacts,
                it -> it.head().version().compareTo(min) >= 0 && context.accepts(it.head()),
                hasCarried,
                false);
    }

    /** Waits for everybody. Nodes that have the same head do not send it. */
    public HeadAnswers survey(ZoneHead known, Collection<NodeId> mirrors) {
        return sample(known, network.ring().directories(known.zone()), mirrors);
    }

    /** Like {@link #survey}, with only these directories. */
    public HeadAnswers sample(ZoneHead known, List<NodeId> directories, Collection<NodeId> mirrors) {
        return lookUp(known.zone(), Optional.of(known), directories, mirrors, List.of(), _ -> false, _ -> false, false);
    }

    private HeadAnswers lookUp(
            ZoneId zone,
            Optional<ZoneHead> known,
            List<NodeId> directories,
            Collection<NodeId> knownMirrors,
            List<NodeId> contacts,
            Predicate<HeadAnswers.NodeAnswer> counts,
            Predicate<HeadAnswers> hasCarried,
            boolean needsQuorum) {
        HeadAnswers answers = new HeadAnswers(context, directories, new HashSet<>(), new LinkedHashMap<>());
        Set<NodeId> mirrors = new LinkedHashSet<>(knownMirrors);
        ParallelRequest request = send(
                new ZoneRequest.GetHead(zone, known.map(ZoneHead::hash).orElse(Bytes32.ZERO)),
                answers.directories(),
                mirrors);
        int quorum = Math.min(READ_QUORUM, majority(answers.directories()));
        Set<NodeId> counted = new HashSet<>();

        while (needsMore(request, answers.directories(), counted, quorum)
                || needsMore(request, mirrors, counted, 1)
                || needsWitness(request, answers, mirrors)
                || (needsQuorum && !answers.hasQuorum(mirrors) && request.awaitsAny(directories))) {
            if (hasCarried.test(answers)) {
                request.endIn(AFTER_CONTACT_MILLIS);
            }
            Optional<ParallelRequest.Outcome> next = request.next(TIMEOUT_MILLIS);
            if (next.isEmpty()) {
                break;
            }
            NodeId node = next.get().node();
            next.get().reply().ifPresent(_ -> answers.reached().add(node));
            next.get().reply().flatMap(reply -> answerOf(reply, zone, known)).ifPresent(answer -> {
                answers.byNode().put(node, answer);
                if (counts.test(answer)) {
                    counted.add(node);
                }
                if ((known.isEmpty() || counted.contains(node)) && mirrors.size() < MAX_MIRRORS_ASKED) {
                    mirrors.addAll(answer.head().mirrors());
                    request.ask(mirrors, Destination.Mirror::new);
                }
            });
            if (contacts.contains(node) && counted.contains(node)) {
                request.endIn(AFTER_CONTACT_MILLIS);
            }
            if (!answers.byNode().isEmpty()) {
                request.endAfter(CONFIRM_MILLIS);
            }
        }
        return answers;
    }

    private Optional<HeadAnswers.NodeAnswer> answerOf(ZoneReply reply, ZoneId zone, Optional<ZoneHead> known) {
        return reply instanceof ZoneReply.Head it
                ? it.head()
                        .or(() -> known)
                        .filter(head -> head.zone().equals(zone) && head.isIn(context.realm()))
                        .map(head -> new HeadAnswers.NodeAnswer(head, it.holds(), it.holders()))
                : Optional.empty();
    }

    /** Who has answered the request to store a head. */
    public record Delivery(Set<NodeId> stored, Set<NodeId> refused) {}

    /** Returns who has stored the head, as soon as most of the directories and all of the mirrors have. */
    public Set<NodeId> put(ZoneHead head, List<Holder> holders, List<NodeId> directories, Collection<NodeId> mirrors) {
        return put(head, holders, directories, mirrors, List.of()).stored();
    }

    /** @param contacts of the zone's link */
    public Delivery put(
            ZoneHead head,
            List<Holder> holders,
            List<NodeId> directories,
            Collection<NodeId> mirrors,
            List<NodeId> contacts) {
        ParallelRequest request = send(new ZoneRequest.PutHead(head, holders), directories, mirrors);
        Set<NodeId> stored = new HashSet<>();
        Set<NodeId> refused = new HashSet<>();
        while (needsMore(request, directories, stored, majority(directories)) || request.awaitsAny(mirrors)) {
            if (!stored.isEmpty()) {
                request.endAfter(CONFIRM_MILLIS);
            }
            if (!Collections.disjoint(stored, contacts) && !request.awaitsAny(mirrors)) {
                request.endIn(AFTER_CONTACT_MILLIS);
            }
            Optional<ParallelRequest.Outcome> next = request.next(TIMEOUT_MILLIS);
            if (next.isEmpty()) {
                break;
            }
            next.get()
                    .reply()
                    .ifPresent(reply -> (reply instanceof ZoneReply.Done ? stored : refused)
                            .add(next.get().node()));
        }
        return new Delivery(stored, refused);
    }

    /** Returns the mirrors that say that they have nothing of the zone, or show this head or a higher one. */
    public Set<NodeId> showingNothingBelow(ZoneHead head, Collection<NodeId> mirrors) {
        ParallelRequest request = send(new ZoneRequest.GetHead(head.zone(), head.hash()), List.of(), mirrors);
        Predicate<ZoneReply> movedOn = reply -> reply == ZoneReply.Refusal.NOT_HELD
                || answerOf(reply, head.zone(), Optional.of(head))
                        .filter(it -> it.head().compareTo(head) >= 0)
                        .isPresent();
        return Stream.generate(() -> request.next(CONFIRM_MILLIS))
                .takeWhile(Optional::isPresent)
                .flatMap(Optional::stream)
                .filter(it -> it.reply().filter(movedOn).isPresent())
                .map(ParallelRequest.Outcome::node)
                .collect(Collectors.toSet());
    }

    private ParallelRequest send(ZoneRequest message, List<NodeId> directories, Collection<NodeId> mirrors) {
        ParallelRequest request = new ParallelRequest(context, network, isolation, message);
        request.ask(mirrors, Destination.Mirror::new);
        request.ask(directories, Destination.Directory::new);
        return request;
    }

    private static boolean needsMore(
            ParallelRequest request, Collection<NodeId> group, Set<NodeId> counted, int quorum) {
        return request.awaitsAny(group)
                && group.stream().filter(counted::contains).count() < quorum;
    }

    /** This node's own answer may complete both quorums before another node has confirmed it. */
    private static boolean needsWitness(ParallelRequest request, HeadAnswers answers, Collection<NodeId> mirrors) {
        return (request.awaitsAny(answers.directories()) || request.awaitsAny(mirrors))
                && answers.highest()
                        .filter(it -> answers.witnesses(it).isEmpty())
                        .isPresent();
    }

    private static int majority(List<NodeId> nodes) {
        return nodes.size() / 2 + 1;
    }
}
