package org.nonos.mesh.gateway.member;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.discovery.Endpoint;

/** Decides where a linked member can be dialled later. */
public final class MemberEndpoints {
    private MemberEndpoints() {}

    /**
     * Returns the address that has worked first, and then those that the member names. A distant member's private addresses are left out,
     * because they would lead into this node's own network.
     *
     * @param remote is the other end of the socket, or empty for a link over an overlay
     * @param dialled says whether this node has reached the member at that address
     */
    public static List<String> of(Optional<Endpoint> remote, boolean dialled, List<String> named) {
        List<Endpoint> claimed = named.stream()
                .flatMap(text -> Endpoint.parse(text).asOptional().stream())
                .toList();
        Stream<Endpoint> seen = remote.stream()
                .flatMap(it -> dialled
                        ? Stream.of(it)
                        : claimed.stream().limit(1).map(first -> new Endpoint(it.host(), first.port())));
        boolean near = remote.filter(Endpoint::isLocal).isPresent();
        return Stream.concat(seen, claimed.stream().filter(it -> !it.fromSource() && (near || !it.isLocal())))
                .map(Endpoint::text)
                .distinct()
                .toList();
    }

    /** Returns where a missing member is dialled. If this node now has that member's address, the member may have got this node's. */
    public static List<String> toRedial(MemberRow member, List<String> ownNow) {
        List<String> others = Stream.concat(member.endpoints().stream(), member.ownEndpoints().stream())
                .filter(it -> !ownNow.contains(it))
                .toList();
        return Collections.disjoint(member.endpoints(), ownNow) || others.isEmpty() ? member.endpoints() : others;
    }
}
