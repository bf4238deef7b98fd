package org.nonos.mesh.apps.sharing.zone.message;

import org.nonos.mesh.zone.ZoneId;

/**
 * Names the one unfinished pack that a ticket's user may have at a mirror for a zone.
 *
 * @param ticket a ticket's secret
 */
public record DraftId(byte[] ticket, ZoneId zone) {}
