package org.nonos.mesh.gateway.service.radio;

import org.nonos.mesh.admin.radio.AirObjectJson;
import org.nonos.mesh.admin.radio.BroadcastJson;
import org.nonos.mesh.admin.radio.RadioPortJson;
import org.nonos.mesh.admin.radio.StationJson;
import org.nonos.mesh.gateway.radio.StationTable;
import org.nonos.mesh.gateway.radio.Transmitter;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.identity.NodeId;

/** What the operator sees of the station, as the admin API gives it. Times are spans, since a cold node's clock may be wrong. */
public final class RadioView {

    private RadioView() {}

    static RadioPortJson toRadioPort(RadioPort port, long nowMillis) {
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

    static StationJson toStation(StationTable.Station station, NodeId self, long nowMillis) {
        return new StationJson(
                station.claim().station().onionAddress().text(),
                station.port(),
                station.beacons(),
                nowMillis - station.heardAtMillis(),
                station.claim().mayHear(self),
                station.claim().endpoints().stream().map(Endpoint::text).toList());
    }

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

    static BroadcastJson toBroadcast(
            String port, Transmitter transmitter, Transmitter.Broadcast broadcast, long nowMillis) {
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
