package org.nonos.mesh.rendezvous;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.onion.cell.EndReason;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.onionservice.BlindedKey;
import org.nonos.mesh.protocol.onionservice.DescriptorContent;
import org.nonos.mesh.protocol.onionservice.DescriptorRing;
import org.nonos.mesh.protocol.onionservice.ServiceDescriptor;
import org.nonos.mesh.protocol.onionservice.ServicePeriod;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Finds a service's descriptor: asks its directories in random order, two at first and one more whenever one fails or takes
 * long. This node's own has no priority, or a service could recognise a client by giving each directory another descriptor.
 */
final class DescriptorSearch {

    /** For one directory, before the next is asked as well. */
    private static final long PATIENCE_MICROS = 2_000_000;

    private static final long FETCH_MICROS = 12_000_000;
    private static final int AT_FIRST = 2;

    /** Descriptors, each newer than the one before, with which something is tried. */
    private static final int MAX_TRIES = 3;

    private final ClientInput.Connect wanted;
    private final long untilMicros;
    private final RequestTable<ClientEffect> requests;
    private final DirectoryView nodes;
    private final RandomGenerator random;
    private final Continuation<DescriptorContent, ClientEffect> found;
    private final Continuation<RequestFailure, ClientEffect> failed;
    private final List<Lookup> unasked = new ArrayList<>();
    private final Queue<Lookup> substitutes = new ArrayDeque<>();
    private final List<RequestTable<ClientEffect>.Request> fetches = new ArrayList<>();
    private long widenAtMicros;
    private long triedRevision;
    private int tries;
    private int asked;
    private int answered;
    private boolean sawOtherKey;
    private @Nullable RequestFailure lastTry;

    private record Lookup(NodeId directory, NodeId blindedKey) {}

    /** One of {@code found} and {@code failed} is told for {@link #begin}, and one for each {@link #ledNowhere}. */
    DescriptorSearch(
            ClientInput.Connect wanted,
            long untilMicros,
            RequestTable<ClientEffect> requests,
            DirectoryView nodes,
            RandomGenerator random,
            Continuation<DescriptorContent, ClientEffect> found,
            Continuation<RequestFailure, ClientEffect> failed) {
        this.wanted = wanted;
        this.untilMicros = untilMicros;
        this.requests = requests;
        this.nodes = nodes;
        this.random = random;
        this.found = found;
        this.failed = failed;
    }

    void begin(Clocks now, Effects<ClientEffect> out) {
        ServicePeriod period = ServicePeriod.at(now.wallMillis());
        if (!(BlindedKey.publicKey(wanted.address().key(), period) instanceof Decoded.Ok<NodeId>(NodeId blindedKey))) {
            giveUp(RequestFailure.of("the address names no key"), now, out);
            return;
        }
        List<NodeId> verified = splitOffSubstitutes(nodes.verifiedDirectories(blindedKey, period), blindedKey);
        List<NodeId> others = splitOffSubstitutes(nodes.directories(blindedKey, period), blindedKey);
        // A host that has verified no networks publishes to the others alone, so they take turns with the verified
        // ones.
        Set<NodeId> order = new LinkedHashSet<>(verified.subList(0, Math.min(1, verified.size())));
        for (int turn = 0; turn < DescriptorRing.DIRECTORIES; turn++) {
            verified.stream().skip(turn + 1L).findFirst().ifPresent(order::add);
            others.stream().skip(turn).findFirst().ifPresent(order::add);
        }
        order.forEach(directory -> unasked.addFirst(new Lookup(directory, blindedKey)));
        askOthers(now, out);
    }

    /** Returns the directories in random order. */
    private List<NodeId> splitOffSubstitutes(List<NodeId> nearest, NodeId blindedKey) {
        List<NodeId> directories =
                new ArrayList<>(nearest.subList(0, Math.min(nearest.size(), DescriptorRing.DIRECTORIES)));
        nearest.stream().skip(directories.size()).forEach(node -> substitutes.add(new Lookup(node, blindedKey)));
        Collections.shuffle(directories, random);
        return directories.reversed();
    }

    /** The directory that answered first may have held back a newer descriptor, so they are asked for one. */
    void ledNowhere(RequestFailure failure, Clocks now, Effects<ClientEffect> out) {
        lastTry = failure;
        if (tries >= MAX_TRIES || now.steadyMicros() >= untilMicros) {
            giveUp(failure, now, out);
        } else {
            begin(now, out);
        }
    }

    void tick(Clocks now, Effects<ClientEffect> out) {
        if (!unasked.isEmpty() && now.steadyMicros() >= widenAtMicros) {
            fetch(unasked.removeLast(), now, out);
        }
    }

    private void fetch(Lookup lookup, Clocks now, Effects<ClientEffect> out) {
        widenAtMicros = now.steadyMicros() + PATIENCE_MICROS;
        asked++;
        fetches.add(requests.send(
                new StreamRoute(lookup.directory(), wanted.isolationFor("find")),
                new ServiceRequest.Fetch(lookup.blindedKey()),
                Math.min(untilMicros, now.steadyMicros() + FETCH_MICROS),
                (request, then, effects) -> expectDescriptor(request, lookup.blindedKey(), effects),
                this::fetchFailed,
                now,
                out));
    }

    /** A directory that cannot be reached has a substitute, which is asked after the others. */
    private void fetchFailed(RequestFailure failure, Clocks now, Effects<ClientEffect> out) {
        if (failure.reason() == EndReason.NO_SERVICE) {
            answered++;
        } else if (!substitutes.isEmpty()) {
            unasked.addFirst(substitutes.remove());
        }
        askOthers(now, out);
    }

    private void expectDescriptor(
            RequestTable<ClientEffect>.Request request, NodeId blindedKey, Effects<ClientEffect> out) {
        request.expectFrame(
                ServiceDescriptor.MAX_BYTES,
                (bytes, now, effects) -> {
                    request.close(effects);
                    answered++;
                    ServiceDescriptor.decode(bytes)
                            .asOptional()
                            .filter(one -> one.blindedKey().equals(blindedKey))
                            .filter(one -> one.revision() > triedRevision && one.expiresMillis() > now.wallMillis())
                            .ifPresentOrElse(good -> open(good, now, effects), () -> askOthers(now, effects));
                },
                out);
    }

    private void askOthers(Clocks now, Effects<ClientEffect> out) {
        fetches.removeIf(fetch -> !fetch.isOpen());
        boolean late = now.steadyMicros() >= untilMicros;
        while (!late && !unasked.isEmpty() && fetches.size() < AT_FIRST) {
            fetch(unasked.removeLast(), now, out);
        }
        if (late || fetches.isEmpty()) {
            giveUp(new RequestFailure(late ? EndReason.TIMEOUT : EndReason.FAILED, whyNothingWasFound()), now, out);
        }
    }

    /** One answer says little about the service, because it may come from this node's own directory or from a substitute. */
    private String whyNothingWasFound() {
        if (sawOtherKey) {
            return "the service's descriptor lacks the post-quantum key that its address names: the address is mistyped,"
                    + " the host runs release 0.6.0, or somebody poses as the service";
        }
        return 2 * answered >= asked
                ? "no node keeps a descriptor of that address: there is no such service, or it is offline"
                : "most of the nodes that store the service's descriptor did not answer, so the service may still be online;"
                        + " try again, or check this node's connections with mesh doctor";
    }

    private void open(ServiceDescriptor descriptor, Clocks now, Effects<ClientEffect> out) {
        switch (descriptor.open(wanted.address().key(), wanted.key())) {
            case Decoded.Ok<DescriptorContent>(DescriptorContent content)
            when !content.points().stream().allMatch(it -> ServiceKeys.fits(wanted.address(), it.handshakeKey())) -> {
                // Another directory may still have the true descriptor, even with a lower revision.
                sawOtherKey = true;
                askOthers(now, out);
            }
            case Decoded.Ok<DescriptorContent>(DescriptorContent content) -> {
                stopAsking(out);
                tries++;
                triedRevision = descriptor.revision();
                found.resume(content, now, out);
            }
            case Decoded.Refused<DescriptorContent>(String code, String ignored) -> {
                String sentence = code.equals("not-authorised")
                        ? "the service accepts only clients whose keys it knows"
                        : "the service's descriptor cannot be read: " + code;
                giveUp(RequestFailure.of(sentence), now, out);
            }
        }
    }

    /** Where no newer descriptor is found, what failed before is what the user is to hear. */
    private void giveUp(RequestFailure failure, Clocks now, Effects<ClientEffect> out) {
        stopAsking(out);
        failed.resume(lastTry == null ? failure : lastTry, now, out);
    }

    boolean isRunning() {
        return !fetches.isEmpty();
    }

    void stopAsking(Effects<ClientEffect> out) {
        fetches.forEach(fetch -> fetch.close(out));
        fetches.clear();
        unasked.clear();
        substitutes.clear();
    }
}
