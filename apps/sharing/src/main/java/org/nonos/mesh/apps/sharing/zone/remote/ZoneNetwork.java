package org.nonos.mesh.apps.sharing.zone.remote;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.link.LinkEnd;

/** The mesh as the roles see it. Calls block, and time out by themselves. */
public interface ZoneNetwork {

    /** The same object for as long as nothing changes. */
    ZoneRing ring();

    ZoneConnection open(Destination destination, Isolation isolation) throws IOException;

    /**
     * Links with these nodes under this node's own identity, and returns why some of them failed. Only for mirrors that the
     * operator has chosen: a dial shows this node's address.
     */
    default Map<NodeId, LinkEnd> dial(List<Contact> contacts) {
        return Map.of();
    }

    /** Of the latest stream to a holder in this scope. */
    default Route route(Isolation isolation) {
        return Route.NONE;
    }

    /** Returns why routing has refused the latest stream in this scope, if that was because its path would have been too short. */
    default Optional<String> heldBack(Isolation isolation) {
        return Optional.empty();
    }

    /** No stream of this isolation will follow soon. An idle circuit costs two cells a minute for each hop. */
    default void release(Isolation isolation) {}

    /** Whether this node has no link, so that silence says nothing about others. */
    default boolean isOffline() {
        return false;
    }

    /** Returns whether answers may at present be waiting behind other bytes on a slow line. */
    default boolean isLineSlow() {
        return false;
    }

    /** Returns whether a slow line has been noticed that may be this node's own, and not just a peer's. Only then must requests take turns. */
    default boolean isOwnLineSlow() {
        return isLineSlow();
    }

    /** Whether all links run over an overlay. */
    default boolean isHidden() {
        return false;
    }

    /** One request on a stream of its own; empty without a well-formed reply. */
    default Optional<ZoneReply> ask(Destination destination, Isolation isolation, ZoneRequest request) {
        try (ZoneConnection connection = open(destination, isolation)) {
            return Optional.of(connection.ask(request));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
