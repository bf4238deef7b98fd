package org.nonos.mesh.ctl.command.node;

import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The options of {@code mesh up} for modems and receivers. */
final class RadioOptions {

    @Option(
            names = "--radio",
            paramLabel = "PORT",
            description =
                    "listen to rnode:/dev/ttyACM0, kiss:/dev/ttyUSB0, kiss:127.0.0.1:8001 or udp:239.0.0.2:4433; may be repeated")
    List<String> ports = List.of();

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description = "regulatory region: eu868, eu865, us915, amateur; as923 and in865 only listen")
    String region = "";

    @Option(names = "--transmit", description = "send beacons and broadcasts, within the region's duty cycle")
    boolean transmit;

    @Option(names = "--call-sign", paramLabel = "CALL", description = "for AX.25 on an amateur band")
    String callSign = "";

    @Option(
            names = "--endpoint",
            paramLabel = "ADDRESS:PORT",
            description = "the link address to advertise in radio beacons")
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
