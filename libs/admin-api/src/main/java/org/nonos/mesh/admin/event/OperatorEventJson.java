package org.nonos.mesh.admin.event;

import java.util.Map;

/**
 * A signed notice of an operator to all nodes.
 *
 * @param own whether this node sent it
 * @param atMillis by the issuer's clock
 * @param attributes all but the text
 */
public record OperatorEventJson(
        String eventId,
        String issuer,
        boolean own,
        long atMillis,
        long heardAtMillis,
        String type,
        String text,
        Map<String, String> attributes) {}
