package org.nonos.mesh.apps.sharing.service.zone;

import static org.nonos.mesh.apps.sharing.service.zone.Conditions.await;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.identity.PinTable;
import org.nonos.mesh.gateway.service.link.Links;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/** Links with the nodes that tickets and links name, and waits until circuits can end at them. Calls block. */
public final class ContactDialer {

    /** Dials time out by themselves; one over an overlay may take this long. */
    private static final Duration DIAL_TIMEOUT = Duration.ofMinutes(2);

    /** A link appears in the table, or leaves it, a moment after its handshake or its close. */
    private static final Duration TABLE_TIMEOUT = Duration.ofSeconds(5);

    /** A node's record is the first thing on its link, but a slow machine that has just started needs long to verify it. */
    private static final Duration RECORD_TIMEOUT = Duration.ofSeconds(30);

    /** A failure stands for so long, so that the steps of one command do not each wait for it. */
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);

    private static final int MAX_ATTEMPTS = 64;

    private final Links links;
    private final PinTable pins;
    private final RingSource rings;
    private final Executor executor;
    private final Map<Contact, CompletableFuture<Outcome>> attempts = new BoundedMap<>(MAX_ATTEMPTS);

    private record Outcome(Optional<LinkEnd> failure, long endNanos) {}

    ContactDialer(Links links, PinTable pins, RingSource rings, Executor executor) {
        this.links = links;
        this.pins = pins;
        this.rings = rings;
        this.executor = executor;
    }

    /** Returns the failures once each has succeeded or failed. */
    Map<NodeId, LinkEnd> dialAll(List<Contact> contacts) {
        Map<NodeId, LinkEnd> failures = new HashMap<>();
        contacts.stream()
                .collect(Collectors.toMap(Contact::node, this::attempt))
                .forEach((node, attempt) -> attempt.join().failure().ifPresent(it -> failures.put(node, it)));
        return failures;
    }

    /** Returns true at the first success, or false once all have failed. */
    public boolean dialAny(List<Contact> contacts) {
        List<CompletableFuture<Outcome>> all =
                contacts.stream().map(this::attempt).toList();
        BooleanSupplier linked = () ->
                all.stream().anyMatch(it -> it.isDone() && it.join().failure().isEmpty());
        await(DIAL_TIMEOUT, () -> linked.getAsBoolean() || all.stream().allMatch(CompletableFuture::isDone));
        return linked.getAsBoolean();
    }

    /** Whether this node has no link, and has just failed to dial that one. Waiting for a circuit to it would then be in vain. */
    synchronized boolean isCutOffFrom(NodeId node) {
        return links.all().isEmpty()
                && attempts.entrySet().stream()
                        .anyMatch(it -> it.getKey().node().equals(node)
                                && it.getValue().state() == Future.State.SUCCESS
                                && it.getValue().resultNow().failure().isPresent()
                                && holds(it.getValue().resultNow(), it.getKey()));
    }

    boolean isOffline() {
        return links.all().isEmpty();
    }

    boolean isHidden() {
        return links.isHidden();
    }

    /** One at a time for each contact. */
    private synchronized CompletableFuture<Outcome> attempt(Contact contact) {
        CompletableFuture<Outcome> last = attempts.get(contact);
        if (last == null || last.isCompletedExceptionally() || (last.isDone() && !holds(last.join(), contact))) {
            last = CompletableFuture.supplyAsync(() -> new Outcome(dial(contact), System.nanoTime()), executor);
            attempts.put(contact, last);
        }
        return last;
    }

    private boolean holds(Outcome outcome, Contact contact) {
        return links.find(contact.node()).isPresent()
                ? outcome.failure().isEmpty()
                : outcome.failure().isPresent() && System.nanoTime() - outcome.endNanos() < RETRY_PAUSE.toNanos();
    }

    private Optional<LinkEnd> dial(Contact contact) {
        NodeId node = contact.node();
        boolean newlyPinned = contact.keyHash().isPresent() && pins.hashOf(node).isEmpty();
        if (!contact.keyHash()
                .map(hash -> pins.pin(node, hash, PinTable.Source.INVITATION))
                .orElse(true)) {
            return Optional.of(LinkEnd.PINNED_KEY_CHANGED);
        }
        links.find(node).filter(_ -> newlyPinned).ifPresent(unchecked -> {
            unchecked.close(LinkEnd.REPLACED);
            await(
                    TABLE_TIMEOUT,
                    () -> links.find(node).filter(unchecked::equals).isEmpty());
        });
        Optional<LinkEnd> failure = link(contact);
        if (failure.isEmpty()) {
            await(RECORD_TIMEOUT, () -> rings.knows(node) || links.find(node).isEmpty());
        } else if (newlyPinned && failure.get() == LinkEnd.PINNED_KEY_CHANGED) {
            // A contact is unsigned, so a false one must not lock the real node out.
            pins.unpin(node);
        }
        return failure;
    }

    private Optional<LinkEnd> link(Contact contact) {
        NodeId node = contact.node();
        List<String> endpoints =
                contact.endpoints().stream().map(Endpoint::text).toList();
        // Discovery may be trying addresses that the node no longer has.
        await(DIAL_TIMEOUT, () -> !links.isDialling(node));
        links.dial(node, endpoints, endpoints);
        await(DIAL_TIMEOUT, () -> !links.isDialling(node));
        await(
                TABLE_TIMEOUT,
                () -> links.find(node).isPresent() || links.lastFailure(node).isPresent());
        return links.find(node).isPresent()
                ? Optional.empty()
                : Optional.of(links.lastFailure(node).orElse(LinkEnd.UNREACHABLE));
    }
}
