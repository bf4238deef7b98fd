package org.nonos.mesh.gateway.zone.reader;

import java.util.List;
import org.nonos.mesh.gateway.zone.remote.Destination;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;

/**
 * The version of a zone that a reader uses.
 *
 * @param confirmed whether an answer of the lookup was as high
 * @param holders best first
 */
public record FoundZone(ZoneHead head, ZoneContent content, boolean confirmed, List<Destination> holders) {}
