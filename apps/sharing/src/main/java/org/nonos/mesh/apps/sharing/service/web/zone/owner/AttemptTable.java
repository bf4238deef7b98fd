package org.nonos.mesh.apps.sharing.service.web.zone.owner;

import java.util.Map;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.owner.ShareAttempt;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.bound.BoundedMap;

/** The most recent shares, by the ids that their callers chose. A cancellation may arrive before its share. */
final class AttemptTable {
    private static final int MAX_ATTEMPTS = 1_024;
    private static final Pattern ID = Pattern.compile("[\\w-]{1,64}");

    private final Map<String, ShareAttempt> attempts = new BoundedMap<>(MAX_ATTEMPTS);

    synchronized ShareAttempt of(String id) {
        if (!ID.matcher(id).matches()) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "The id of a share must have 1 to 64 letters, digits and hyphens; use a UUID.");
        }
        return attempts.computeIfAbsent(id, _ -> new ShareAttempt());
    }
}
