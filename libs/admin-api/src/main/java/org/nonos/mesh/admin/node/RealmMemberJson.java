package org.nonos.mesh.admin.node;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.JsonEnums;

/**
 * Lists the fingerprints of the realm keys that another node accepts.
 *
 * @param state is current, lacking, extra or excluded
 * @param reportedAtMillis is null for a linked peer without a report, such as a temporary node
 */
public record RealmMemberJson(
        String node,
        String state,
        List<String> keys,
        boolean linked,
        @Nullable Long reportedAtMillis) {

    /** The values of {@code state}; {@code UNKNOWN} stands for any other. */
    public enum State {
        CURRENT,
        LACKING,
        EXTRA,
        EXCLUDED,
        UNKNOWN
    }

    public State knownState() {
        return JsonEnums.parse(state, State.UNKNOWN);
    }
}
