package org.nonos.mesh.gateway.service.link;

import java.util.List;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Frame;
import org.nonos.mesh.protocol.link.LinkEnd;

/**
 * Told of what happens on links. For one peer, up and down come in order. Called on event loops: it must not block.
 */
public interface LinkListener {

    default void linkUp(Link link) {}

    default void linkDown(Link link, LinkEnd reason) {}

    /** A frame of a layer other than the gateway's own. */
    default void frame(Link link, Frame frame) {}

    /**
     * Cells of 4,096 bytes, for the one listener that forwards: the buffers are its own, of {@link Links#arena}, and it
     * calls {@link Link#cellsTaken} once it has dealt with them.
     */
    default void cells(Link link, List<byte[]> cells) {}

    /** The link takes cells again. */
    default void writable(Link link) {}

    /** Says, at most once a second, that the link's bytes pass a slow line. */
    default void trickles(Link link) {}

    default void dialFailed(NodeId peer, LinkEnd reason) {}

    /** The payload of the gateway's own frame about operator events. */
    default void events(Link link, byte[] payload) {}

    /** Takes the payload of a frame about the keys of a closed mesh's members. */
    default void roster(Link link, byte[] payload) {}

    /** Takes the payload of a frame in which the peer describes itself. */
    default void about(Link link, byte[] payload) {}

    /** Takes the payload of a frame in which the peer says which invitation it has accepted. */
    default void invited(Link link, byte[] payload) {}
}
