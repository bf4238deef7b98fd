package org.nonos.mesh.ctl.command.node;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options of {@code mesh up} for modems and receivers. */
final class RadioOptions {

    @Option(
            names = "--radio",
            paramLabel = "PORT",
            description = "Listen on a radio port, such as rnode:/dev/ttyACM0, kiss:/dev/ttyUSB0,"
                    + " kiss:127.0.0.1:8001 or udp:239.0.0.2:4433. May be repeated.")
    List<String> ports = List.of();

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description = "The region whose radio regulations apply: eu868, eu865, us915, amateur, as923 or in865."
                    + " In the last two, the node only listens.")
    String region = "";

    @Option(names = "--transmit", description = "Send beacons and broadcasts, within the region's duty cycle.")
    boolean transmit;

    @Option(
            names = "--call-sign",
            paramLabel = "CALL",
            description = "Your call sign, which is needed for AX.25 on an amateur band.")
    String callSign = "";

    @Option(
            names = "--endpoint",
            paramLabel = "ADDRESS:PORT",
            description = "The network address of this node to advertise in radio beacons.")
    List<String> endpoints = List.of();

    /** Empty values for what was not given. */
    Map<String, String> settings() {
        return Map.of(
                "mesh.gateway.radio.ports",
                String.join(",", ports),
                "mesh.gateway.radio.region",
                region,
                "mesh.gateway.radio.transmit",
                transmit ? "true" : "",
                "mesh.gateway.radio.call-sign",
                callSign,
                "mesh.gateway.radio.endpoints",
                String.join(",", endpoints));
    }
}
