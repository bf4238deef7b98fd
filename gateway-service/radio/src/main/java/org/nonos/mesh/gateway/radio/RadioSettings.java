package org.nonos.mesh.gateway.radio;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.air.AirBeacon;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.topology.RollLine;

/**
 * What the operator has decided for all ports. Refuses, with a sentence for the operator, what would transmit against the rules.
 *
 * @param endpoints what beacons name; none unless the operator has named them
 */
public record RadioSettings(
        List<PortAddress> ports,
        Optional<Region> region,
        boolean transmit,
        String callSign,
        int spreadingFactor,
        int powerDbm,
        int bitsPerSecond,
        List<Endpoint> endpoints) {

    public static final int MAX_PORTS = 8;

    public RadioSettings {
        boolean lora = ports.stream().anyMatch(port -> port.kind() == PortAddress.Kind.RNODE);
        boolean amateur = region.equals(Optional.of(Region.AMATEUR));
        need(ports.size() <= MAX_PORTS, "ports must be at most " + MAX_PORTS);
        need(
                !lora || (region.isPresent() && !amateur),
                "region must name the band of an RNode, such as --region eu868 or us915");
        need(
                !transmit || region.isPresent(),
                "transmit needs the region whose rules apply here, such as --region eu868, us915 or amateur");
        need(
                !transmit || region.orElseThrow().airtimePermille > 0,
                "transmit is not possible in this region, whose limits the node does not know; it can only listen");
        need(
                !transmit || !amateur || !callSign.isEmpty(),
                "call-sign is needed to transmit on an amateur band; give it with --call-sign");
        need(
                callSign.isEmpty() || KissTnc.CALL_SIGN.matcher(callSign).matches(),
                "call-sign must be like DL0ABC or DL0ABC-7");
        need(spreadingFactor >= 7 && spreadingFactor <= 12, "spreading-factor must be 7 to 12");
        need(powerDbm >= 0 && powerDbm <= 30, "power-dbm must be 0 to 30");
        need(bitsPerSecond >= 300 && bitsPerSecond <= 1_000_000, "bits-per-second must be 300 to 1000000");
        need(
                endpoints.size() <= AirBeacon.MAX_ENDPOINTS
                        && endpoints.stream().allMatch(RollLine::isAddress),
                "endpoints must be one or two IP addresses with their ports, like 192.168.1.5:40511");
    }

    private static void need(boolean holds, String sentence) {
        if (!holds) {
            throw new IllegalArgumentException("mesh.gateway.radio." + sentence);
        }
    }

    public Modem modem(PortAddress port) {
        return switch (port.kind()) {
            case RNODE -> new RNode(region.orElseThrow(), spreadingFactor, powerDbm, transmit);
            case KISS -> new KissTnc(callSign, bitsPerSecond);
            case UDP -> new SatelliteReceiver();
        };
    }
}
