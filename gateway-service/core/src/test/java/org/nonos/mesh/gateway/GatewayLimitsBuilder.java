package org.nonos.mesh.gateway;

/** Builds limits by name. One that is not set is 0, which stands for its default. */
public final class GatewayLimitsBuilder {
    private int maxLinks;
    private int maxLinksPerAddress;
    private int maxLinksPerSubnet;
    private int handshakesPerSecond;
    private int handshakeTimeoutMillis;
    private int helloTimeoutMillis;
    private int pingIntervalMillis;
    private int idleTimeoutMillis;
    private int createsPerSecondPerLink;
    private int cellMemoryBytes;

    public GatewayLimitsBuilder maxLinks(int maxLinks) {
        this.maxLinks = maxLinks;
        return this;
    }

    public GatewayLimitsBuilder maxLinksPerAddress(int maxLinksPerAddress) {
        this.maxLinksPerAddress = maxLinksPerAddress;
        return this;
    }

    public GatewayLimitsBuilder maxLinksPerSubnet(int maxLinksPerSubnet) {
        this.maxLinksPerSubnet = maxLinksPerSubnet;
        return this;
    }

    public GatewayLimitsBuilder handshakesPerSecond(int handshakesPerSecond) {
        this.handshakesPerSecond = handshakesPerSecond;
        return this;
    }

    public GatewayLimitsBuilder handshakeTimeoutMillis(int handshakeTimeoutMillis) {
        this.handshakeTimeoutMillis = handshakeTimeoutMillis;
        return this;
    }

    public GatewayLimitsBuilder helloTimeoutMillis(int helloTimeoutMillis) {
        this.helloTimeoutMillis = helloTimeoutMillis;
        return this;
    }

    public GatewayLimitsBuilder pingIntervalMillis(int pingIntervalMillis) {
        this.pingIntervalMillis = pingIntervalMillis;
        return this;
    }

    public GatewayLimitsBuilder idleTimeoutMillis(int idleTimeoutMillis) {
        this.idleTimeoutMillis = idleTimeoutMillis;
        return this;
    }

    public GatewayLimitsBuilder createsPerSecondPerLink(int createsPerSecondPerLink) {
        this.createsPerSecondPerLink = createsPerSecondPerLink;
        return this;
    }

    public GatewayLimitsBuilder cellMemoryBytes(int cellMemoryBytes) {
        this.cellMemoryBytes = cellMemoryBytes;
        return this;
    }

    public GatewayLimits build() {
        return new GatewayLimits(
                maxLinks,
                maxLinksPerAddress,
                maxLinksPerSubnet,
                handshakesPerSecond,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                handshakeTimeoutMillis,
                helloTimeoutMillis,
                pingIntervalMillis,
                idleTimeoutMillis,
                0,
                0,
                0,
                0,
                0,
                createsPerSecondPerLink,
                0,
                0,
                0,
                0,
                0,
                0,
                cellMemoryBytes,
                0,
                0);
    }
}
