package org.nonos.mesh.apps.hosting.service.browser;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneLink;

/** What one origin shows. */
sealed interface SiteTarget {

    /** Equal for targets that share an origin. */
    String identity();

    /** As {@link SiteNames#restore} reads it. */
    default String secretText() {
        return identity();
    }

    /** @param link without a path */
    record Zone(ZoneLink link) implements SiteTarget {

        /** With the read secret, so that a link with a false one cannot take the origin over. */
        @Override
        public String identity() {
            return link.address().secretText();
        }

        @Override
        public String secretText() {
            return link.secretText();
        }
    }

    record Capsule(Bytes32 id) implements SiteTarget {

        @Override
        public String identity() {
            return id.hex();
        }
    }

    /**
     * A capsule that was reached through a label. The origin belongs to the label, so that an open tab or a bookmark gets
     * each later version. A followed label has an origin of its own, because a version that the follow would refuse could
     * otherwise leave a service worker or stored data there.
     *
     * @param zone the link of the zone that has the label, without a path
     * @param followed whether the node follows the label, in which case the capsule is the one that the follow has accepted
     */
    record Labelled(ZoneLink zone, Label label, boolean followed, Bytes32 capsule) implements SiteTarget {
        private static final String PREFIX = "label ";

        /** Reads a {@link #secretText} of this kind back into a name that is still to be resolved. */
        static Optional<Resolution> parse(String stored) {
            if (!stored.startsWith(PREFIX)) {
                return Optional.empty();
            }
            String[] parts = stored.substring(PREFIX.length()).split(" ", 2);
            return Optional.of(new Resolution.Pending(
                    ZoneFailure.require(ZoneLink.parse(parts[1]), ZoneFailure.Reason.BAD_LINK),
                    List.of(new Label(parts[0]))));
        }

        @Override
        public String identity() {
            return (followed ? "followed " : PREFIX) + label.text() + " "
                    + zone.address().secretText();
        }

        @Override
        public String secretText() {
            return PREFIX + label.text() + " " + zone.secretText();
        }
    }

    /** A web server at a hidden service, or at a node's address. */
    record Service(String address, int port) implements SiteTarget {

        static final int HTTP_PORT = 80;

        @Override
        public String identity() {
            return "http://" + address + (port == HTTP_PORT ? "" : ":" + port);
        }

        @Override
        public String toString() {
            return "Service[]";
        }
    }
}
