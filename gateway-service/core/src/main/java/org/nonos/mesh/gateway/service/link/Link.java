package org.nonos.mesh.gateway.service.link;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.link.Goodbye;
import org.nonos.mesh.protocol.link.LinkEnd;

/** One authenticated connection to a peer whose HELLO has been heard. Safe for all threads. */
public interface Link {

    NodeId peer();

    /** "host:port" of the socket's other end, or {@link Carrier#remoteAddress}. */
    String remoteAddress();

    /** Empty for a direct connection. */
    default Optional<Carrier> carrier() {
        return Optional.empty();
    }

    boolean inbound();

    /** Both ends dialled at once, through their routers. */
    boolean punched();

    boolean postQuantum();

    /** Returns the fingerprints of the realm keys that both ends have proved. There are none in an open mesh. */
    default List<String> realmKeys() {
        return List.of();
    }

    long establishedAtMillis();

    /** Where the peer says that it listens. */
    List<String> endpoints();

    LinkFigures figures();

    /** False when the peer is too slow for it: the frame is dropped and counted. */
    boolean send(Frame frame);

    /** What only the two ends of this link know: 32 bytes, of both HELLOs. */
    byte[] secret();

    /** Sends the first {@code count} cells in order, copied: ask {@link #wantsCells} first. */
    void sendCells(byte[][] cells, int count);

    /** False while many cells wait for the socket; {@code LinkListener.writable} says when that is over. */
    boolean wantsCells();

    /** Returns how many cells the next {@link #sendCells} should have at most. */
    default int maxCells() {
        return Integer.MAX_VALUE;
    }

    /** From now on few cells wait between the forwarding plane and the wire, where the plane cannot order them. */
    default void keepQueueShort() {}

    /** Whether the kernel has refused BBR for it. */
    default boolean lacksBbr() {
        return false;
    }

    /** Bytes accepted and not yet handed to the socket. */
    long queuedBytes();

    /** The listener has dealt with this many cells: reading may go on. */
    void cellsTaken(int count);

    /** Makes the link send pings more often, so that it notices a silent peer sooner. */
    default void watch() {}

    /** Returns the reason that the peer has given, if the link has ended with its goodbye. */
    default Goodbye goodbye() {
        return Goodbye.OTHER;
    }

    /** Says goodbye and closes. */
    void close(LinkEnd reason);

    boolean isUp();
}
