package org.nonos.mesh.discovery;

import java.util.List;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.layer.Realm;

/** Builds settings by name. They begin as those of a simulated node with every capability. */
public final class DiscoverySettingsBuilder {
    private Realm realm = new Realm("sim");
    private long capabilities = Capability.bits(Capability.all());
    private int storageClass = 10;
    private int bandwidthClass = 13;
    private List<Endpoint> advertisedEndpoints = List.of();
    private boolean multicast = true;
    private List<String> unicastTargets = List.of();
    private int targetLinks = 8;
    private BeaconTiming timing = BeaconTiming.DEFAULTS;
    private DiscoveryLimits limits = DiscoveryLimits.DEFAULTS;
    private boolean dialDistantPrivateAddresses;

    public DiscoverySettingsBuilder realm(Realm realm) {
        this.realm = realm;
        return this;
    }

    public DiscoverySettingsBuilder capabilities(long capabilities) {
        this.capabilities = capabilities;
        return this;
    }

    public DiscoverySettingsBuilder storageClass(int storageClass) {
        this.storageClass = storageClass;
        return this;
    }

    public DiscoverySettingsBuilder bandwidthClass(int bandwidthClass) {
        this.bandwidthClass = bandwidthClass;
        return this;
    }

    public DiscoverySettingsBuilder advertisedEndpoints(List<Endpoint> advertisedEndpoints) {
        this.advertisedEndpoints = advertisedEndpoints;
        return this;
    }

    public DiscoverySettingsBuilder multicast(boolean multicast) {
        this.multicast = multicast;
        return this;
    }

    public DiscoverySettingsBuilder unicastTargets(List<String> unicastTargets) {
        this.unicastTargets = unicastTargets;
        return this;
    }

    public DiscoverySettingsBuilder targetLinks(int targetLinks) {
        this.targetLinks = targetLinks;
        return this;
    }

    public DiscoverySettingsBuilder timing(BeaconTiming timing) {
        this.timing = timing;
        return this;
    }

    public DiscoverySettingsBuilder limits(DiscoveryLimits limits) {
        this.limits = limits;
        return this;
    }

    public DiscoverySettingsBuilder dialDistantPrivateAddresses(boolean dialDistantPrivateAddresses) {
        this.dialDistantPrivateAddresses = dialDistantPrivateAddresses;
        return this;
    }

    public DiscoverySettings build() {
        return new DiscoverySettings(
                realm,
                capabilities,
                storageClass,
                bandwidthClass,
                advertisedEndpoints,
                multicast,
                unicastTargets,
                targetLinks,
                timing,
                limits,
                dialDistantPrivateAddresses);
    }
}
