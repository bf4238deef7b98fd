package org.nonos.mesh.admin.radio;

import java.util.List;

/**
 * What the radio hears and sends.
 *
 * @param objects those in progress, then the last 16 completed
 */
public record RadioJson(
        List<RadioPortJson> ports,
        List<StationJson> stations,
        List<AirObjectJson> objects,
        List<BroadcastJson> broadcasts) {}
