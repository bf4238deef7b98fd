package org.nonos.mesh.rollout.writer;

/**
 * Says where a followed site has its ordinary HTTP port.
 *
 * @param host is an IP address without brackets
 */
public record ListenAddress(String host, int port) {

    public static final String EVERYWHERE = "0.0.0.0";

    /** Returns whether the two cannot be bound at the same time. */
    public boolean collidesWith(ListenAddress other) {
        return port == other.port && (host.equals(other.host) || isEverywhere() || other.isEverywhere());
    }

    private boolean isEverywhere() {
        return host.equals(EVERYWHERE) || host.equals("::");
    }

    public String text() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
