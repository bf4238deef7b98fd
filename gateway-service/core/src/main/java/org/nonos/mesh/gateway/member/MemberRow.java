package org.nonos.mesh.gateway.member;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.About;
import org.nonos.mesh.protocol.link.Hello;
import org.nonos.mesh.protocol.link.LinkEnd;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/**
 * Holds what this node remembers of one member.
 *
 * @param sinceMillis is the wall time at which the member got this presence
 * @param cause is how its last link has ended, or empty while it is linked or if it never was
 * @param release is empty until the member has told it
 * @param endpoints say where the member could be dialled during its last link
 * @param ownEndpoints say where this node could be dialled at that time
 */
public record MemberRow(
        NodeId node,
        Presence presence,
        long sinceMillis,
        Optional<LinkEnd> cause,
        String release,
        List<String> endpoints,
        List<String> ownEndpoints) {
    static final int MAX_ENDPOINTS = Hello.MAX_ENDPOINTS;
    private static final int MAX_TEXT_BYTES = 256;

    MemberRow becoming(Presence next, Optional<LinkEnd> why, long wallMillis) {
        return new MemberRow(
                node, next, next == presence ? sinceMillis : wallMillis, why, release, endpoints, ownEndpoints);
    }

    static MemberRow unlinked(NodeId node, long wallMillis) {
        return new MemberRow(node, Presence.UNLINKED, wallMillis, Optional.empty(), "", List.of(), List.of());
    }

    MemberRow describedBy(About about) {
        return new MemberRow(node, presence, sinceMillis, cause, about.release(), endpoints, ownEndpoints);
    }

    MemberRow at(List<String> theirs, List<String> own) {
        return new MemberRow(
                node,
                presence,
                sinceMillis,
                cause,
                release,
                theirs.stream().limit(MAX_ENDPOINTS).toList(),
                own.stream().limit(MAX_ENDPOINTS).toList());
    }

    /** Returns a sentence that says why the member has this presence. */
    public String explanation() {
        return switch (presence) {
            case LINKED -> "It is linked.";
            case STOPPED -> "It has said goodbye, because it was stopped.";
            case BANNED -> "The operator has banned it on this node.";
            case RETIRED ->
                cause.isEmpty()
                        ? "The operator has retired it on this node."
                        : "It has said goodbye for good, because it was scaled away.";
            case UNLINKED -> cause.map(MemberRow::whyUnlinked).orElse("This node has not had a link with it.");
            case MISSING ->
                cause.map(MemberRow::whyMissing)
                        .orElse("It has not been reached since this node has started or has expected it again.");
        };
    }

    private static String whyUnlinked(LinkEnd cause) {
        return switch (cause) {
            case REPLACED, DUPLICATE_LINK -> "The two nodes had made two links, and this one was closed.";
            case UNUSED -> "This node no longer needed the link.";
            case TRAFFIC_LIMIT -> "This node has reached its monthly traffic limit.";
            default -> "One of the two nodes has closed the link without a fault, for example because it had another.";
        };
    }

    private static String whyMissing(LinkEnd cause) {
        return switch (cause) {
            case IDLE_TIMEOUT -> "It has stopped answering, so it is frozen, switched off or beyond a partition.";
            case PEER_CLOSED, CONNECTION_LOST -> "Its connection has ended without a goodbye, as after a crash.";
            case SLOW_PEER -> "It has stopped taking data, so it is overloaded or the path drops packets.";
            case ADDRESS_LOST -> "This machine has lost the address from which the link ran.";
            case LARGE_PACKETS_LOST ->
                "It accepts connections, so no firewall is in the way, but the path to it drops large packets.";
            case UNREACHABLE -> "None of its addresses answers.";
            case BANNED_BY_PEER -> "It has banned this node.";
            case BANNED -> "This node has banned it for a while, because it has broken the protocol.";
            default -> "Its link has ended with " + cause.code() + ".";
        };
    }

    void write(ByteWriter out) {
        out.bytes(node.toArray())
                .text(presence.name())
                .i64(sinceMillis)
                .text(cause.map(LinkEnd::code).orElse(""))
                .text(release);
        for (List<String> texts : List.of(endpoints, ownEndpoints)) {
            out.u8(texts.size());
            texts.forEach(out::text);
        }
    }

    /** The caller must ask the reader whether it has failed. */
    static MemberRow read(ByteReader in) {
        NodeId node = new NodeId(in.bytes32());
        String name = in.text(MAX_TEXT_BYTES);
        Presence presence = Arrays.stream(Presence.values())
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElse(Presence.UNLINKED);
        long sinceMillis = in.i64();
        Optional<LinkEnd> cause = Optional.of(in.text(MAX_TEXT_BYTES))
                .filter(code -> !code.isEmpty())
                .map(LinkEnd::ofCode);
        String release = in.text(MAX_TEXT_BYTES);
        return new MemberRow(node, presence, sinceMillis, cause, release, readTexts(in), readTexts(in));
    }

    private static List<String> readTexts(ByteReader in) {
        return Stream.generate(() -> in.text(MAX_TEXT_BYTES)).limit(in.u8()).toList();
    }
}
