package org.nonos.mesh.gateway.service.browser;

import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneLink;

/** What one origin shows. */
sealed interface SiteTarget {

    /** Equal for targets that share an origin. */
    String identity();

    /** As {@link SiteNames#locate} reads it. */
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
