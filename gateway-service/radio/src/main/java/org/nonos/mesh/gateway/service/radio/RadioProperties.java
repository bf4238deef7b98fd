package org.nonos.mesh.gateway.service.radio;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nonos.mesh.gateway.radio.PortAddress;
import org.nonos.mesh.gateway.radio.RadioSettings;
import org.nonos.mesh.gateway.radio.Region;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.protocol.discovery.TypedEndpoints;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Radio modems and satellite receivers.
 *
 * @param ports like rnode:/dev/ttyACM0, kiss:127.0.0.1:8001 or udp:239.0.0.2:4433
 * @param region whose rules hold: eu868, eu865, us915, amateur; as923 and in865 only listen
 * @param transmit false: the node only listens
 * @param callSign for AX.25; needed on amateur bands
 * @param spreadingFactor of LoRa, the same for all who want to hear each other
 * @param powerDbm of an RNode; never more than the region allows
 * @param bitsPerSecond of a KISS modem on the air, by which its airtime is counted
 * @param serialSpeed of the line to a modem
 * @param endpoints addresses that beacons name
 */
@ConfigurationProperties("mesh.gateway.radio")
public record RadioProperties(
        @DefaultValue List<String> ports,
        @DefaultValue("") String region,
        @DefaultValue("false") boolean transmit,
        @DefaultValue("") String callSign,
        @DefaultValue("9") int spreadingFactor,
        @DefaultValue("14") int powerDbm,
        @DefaultValue("1200") int bitsPerSecond,
        @DefaultValue("115200") int serialSpeed,
        @DefaultValue List<String> endpoints)
        implements FeatureSettings {

    public RadioProperties {
        settings(ports, region, transmit, callSign, spreadingFactor, powerDbm, bitsPerSecond, endpoints);
    }

    RadioSettings toSettings() {
        return settings(ports, region, transmit, callSign, spreadingFactor, powerDbm, bitsPerSecond, endpoints);
    }

    private static RadioSettings settings(
            List<String> ports,
            String region,
            boolean transmit,
            String callSign,
            int spreadingFactor,
            int powerDbm,
            int bitsPerSecond,
            List<String> endpoints) {
        return new RadioSettings(
                ports.stream()
                        .map(port -> read("ports", PortAddress.parse(port)))
                        .distinct()
                        .toList(),
                region.isBlank() ? Optional.empty() : Optional.of(region(region)),
                transmit,
                TypedText.word(callSign).toUpperCase(Locale.ROOT),
                spreadingFactor,
                powerDbm,
                bitsPerSecond,
                read("endpoints", TypedEndpoints.read(endpoints, 0)));
    }

    private static Region region(String typed) {
        String id = TypedText.word(typed).toLowerCase(Locale.ROOT).replaceAll("[-_ ]", "");
        return Arrays.stream(Region.values())
                .filter(region -> region.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("mesh.gateway.radio.region must be one of "
                        + Arrays.stream(Region.values()).map(Region::id).collect(Collectors.joining(", "))
                        + ", but is \"" + typed + "\""));
    }

    private static <T> T read(String key, Decoded<T> value) {
        return switch (value) {
            case Decoded.Ok<T>(T it) -> it;
            case Decoded.Refused<T>(String _, String detail) ->
                throw new IllegalArgumentException("mesh.gateway.radio." + key + " cannot be read: " + detail);
        };
    }
}
