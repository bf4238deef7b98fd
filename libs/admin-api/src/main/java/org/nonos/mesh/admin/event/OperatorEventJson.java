package org.nonos.mesh.admin.event;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A signed notice of an operator to all nodes.
 *
 * @param own whether this node sent it
 * @param atMillis by the issuer's clock
 * @param attributes all but the text
 * @param postQuantum whether the key pinned for its issuer has signed it
 */
public record OperatorEventJson(
        String eventId,
        String issuer,
        boolean own,
        long atMillis,
        long heardAtMillis,
        String type,
        String text,
        Map<String, String> attributes,
        @Nullable Boolean postQuantum) {}
