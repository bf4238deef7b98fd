package org.nonos.mesh.protocol.link;

import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Why a link went down, or why a dial led to none. The gateway tells it to the other layers. */
public enum LinkEnd {
    // Nobody meant the link to end.
    PEER_CLOSED,
    CONNECTION_LOST,
    IDLE_TIMEOUT,
    SLOW_PEER,

    // One end decided so.
    PEER_SAID_GOODBYE,
    SHUTTING_DOWN,
    REPLACED,
    DUPLICATE_LINK,
    BANNED,
    /** It was opened for circuits, and has none any more. */
    UNUSED,

    // The peer broke the protocol.
    FRAME_TOO_SHORT,
    FRAME_TOO_LONG,
    CELL_LENGTH,
    LINK_CYCLE_UNEXPECTED,

    // No connection was made.
    NO_USABLE_ENDPOINT,
    UNREACHABLE,
    TOO_MANY_DIALS,
    TOO_MANY_LINKS,
    TOO_MANY_LINKS_FROM_ADDRESS,
    TOO_MANY_LINKS_FROM_SUBNET,

    // TLS did not prove the node that was meant.
    TLS_HANDSHAKE,
    HANDSHAKE_TIMEOUT,
    NO_CERTIFICATE,
    CERTIFICATE_CHAIN,
    CERTIFICATE_KEY,
    CERTIFICATE_EXPIRED,
    CERTIFICATE_SIGNATURE,
    NO_IDENTITY,
    BAD_IDENTITY,
    IDENTITY_EXPIRED,
    IDENTITY_SIGNATURE,
    OWN_NODE,
    OTHER_NODE_ANSWERED,

    // No HELLO of this realm followed.
    CLOSED_BEFORE_HELLO,
    HELLO_TIMEOUT,
    NO_HELLO,
    BAD_HELLO,
    OTHER_REALM,

    /** A reason that this version does not know; it blames nobody. */
    OTHER,

    /** This machine has lost the address from which the link ran. */
    ADDRESS_LOST,
    /** The peer speaks a version of the link protocol that this node no longer does. */
    RELEASE_TOO_OLD,
    /** The peer's post-quantum key is pinned, and it offered another one. */
    PINNED_KEY_CHANGED,
    /** It did not prove the post-quantum key that it offered. */
    POST_QUANTUM_PROOF,

    /** This node has reached its monthly traffic limit. */
    TRAFFIC_LIMIT,
    /** The peer's mesh is closed, and this node has no realm key. */
    REALM_KEY_NEEDED,
    /** This node's mesh is closed, and the peer has no realm key. */
    REALM_KEY_ABSENT,
    /** Both ends have realm keys, but none in common. */
    REALM_KEYS_DIFFER,

    /** The SOCKS port of this machine's overlay daemon or bridge program takes no connection. */
    PROXY_ABSENT,
    /** That port's own rules forbid the connection. */
    PROXY_REFUSED,
    /** That port has tried, but has not reached the peer. */
    UNREACHABLE_BY_PROXY,
    /** The peer has refused the connection, because it has banned this node. */
    BANNED_BY_PEER,
    /** The operator has closed the link. */
    DROPPED,
    /** The peer has accepted the connection, but has never acknowledged its first full-sized packet. */
    LARGE_PACKETS_LOST;

    private static final Map<String, LinkEnd> BY_CODE =
            Arrays.stream(values()).collect(Collectors.toUnmodifiableMap(LinkEnd::code, Function.identity()));

    private final String code = name().toLowerCase(Locale.ROOT).replace('_', '-');

    public static LinkEnd ofCode(String code) {
        return BY_CODE.getOrDefault(code, OTHER);
    }

    /** In small letters with dashes, as the local API, metrics and events have it. */
    public String code() {
        return code;
    }

    /** Whether the end of a link was somebody's decision, and so says nothing of the peer's uptime. */
    public boolean isOrderly() {
        return this != PEER_CLOSED && this != CONNECTION_LOST && this != IDLE_TIMEOUT && this != SLOW_PEER;
    }

    /** Returns whether no connection to the peer came about, by whichever way was tried last. */
    public boolean isUnreachable() {
        return this == UNREACHABLE || this == PROXY_ABSENT || this == PROXY_REFUSED || this == UNREACHABLE_BY_PROXY;
    }

    /** Whether this is what comes of two clocks that are days apart. */
    public boolean suggestsClockSkew() {
        return this == CERTIFICATE_EXPIRED || this == IDENTITY_EXPIRED;
    }

    /** Returns whether a realm key keeps the two nodes apart, so that only an operator can help. */
    public boolean isAboutRealmKey() {
        return this == REALM_KEY_NEEDED || this == REALM_KEY_ABSENT || this == REALM_KEYS_DIFFER;
    }
}
