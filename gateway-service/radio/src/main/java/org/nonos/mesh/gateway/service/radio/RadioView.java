package org.nonos.mesh.gateway.service.radio;

import java.util.List;
import org.nonos.mesh.gateway.radio.StationTable;
import org.nonos.mesh.gateway.radio.Transmitter;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;

/** What the operator sees of the station, as the admin API gives it. Times are spans, since a cold node's clock may be wrong. */
public final class RadioView {

    private RadioView() {}

    /** @param objects those under way, then the last that were whole */
    public record RadioJson(
            List<RadioPortJson> ports,
            List<StationJson> stations,
            List<AirObjectJson> objects,
            List<BroadcastJson> broadcasts) {}

    /** @param trouble why it does not work; empty while it does */
    public record RadioPortJson(
            String name,
            String address,
            String trouble,
            boolean transmits,
            long framesIn,
            long framesOut,
            long airtimeUsedMillis,
            long airtimeLeftMillis) {

        static RadioPortJson of(RadioPort port, long nowMillis) {
            Transmitter.Airtime air =
                    port.transmitter.map(it -> it.airtime(nowMillis)).orElse(new Transmitter.Airtime(0, 0, 0));
            return new RadioPortJson(
                    port.name,
                    port.address.text(),
                    port.trouble(),
                    port.transmitter.isPresent(),
                    port.framesIn.get(),
                    port.framesOut.get(),
                    air.usedMillis(),
                    Math.max(0, air.limitMillis() - air.usedMillis()));
        }
    }

    /** One that was heard on a port. */
    public record StationJson(
            String onionAddress,
            String port,
            int beacons,
            long heardAgoMillis,
            boolean hearsThisNode,
            List<String> endpoints) {

        static StationJson of(StationTable.Station station, NodeId self, long nowMillis) {
            return new StationJson(
                    station.claim().station().onionAddress().text(),
                    station.port(),
                    station.beacons(),
                    nowMillis - station.heardAtMillis(),
                    station.claim().mayHear(self),
                    station.claim().endpoints().stream().map(Endpoint::text).toList());
        }
    }

    /** @param state receiving, taken or refused */
    public record AirObjectJson(
            String id,
            String kind,
            int length,
            int symbols,
            int symbolsNeeded,
            String state,
            String sentence,
            String capsuleId) {

        static AirObjectJson receiving(ObjectHead head, int symbols) {
            return new AirObjectJson(
                    head.name(), head.kind().id(), head.length(), symbols, head.symbols(), "receiving", "", "");
        }

        static AirObjectJson ended(ObjectHead head, String state, String sentence, String capsuleId) {
            return new AirObjectJson(
                    head.name(),
                    head.kind().id(),
                    head.length(),
                    head.symbols(),
                    head.symbols(),
                    state,
                    sentence,
                    capsuleId);
        }
    }

    /** @param passMillis how long a listener who misses nothing needs, while nothing else is sent */
    public record BroadcastJson(
            String what, String port, long symbolsSent, int symbolsNeeded, long passMillis, long leftMillis) {

        static BroadcastJson of(String port, Transmitter transmitter, Transmitter.Broadcast broadcast, long nowMillis) {
            ObjectHead head = broadcast.carousel().head();
            return new BroadcastJson(
                    broadcast.what(),
                    port,
                    broadcast.carousel().sent(),
                    head.symbols(),
                    transmitter.passMillis(head),
                    Math.max(0, broadcast.untilMillis() - nowMillis));
        }
    }
}
