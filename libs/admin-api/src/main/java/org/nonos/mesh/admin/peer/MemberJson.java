package org.nonos.mesh.admin.peer;

import java.util.List;

/**
 * Shows a node that the operator expects to be there, or has banned.
 *
 * @param name is empty unless the operator has given one
 * @param state is linked, unlinked, missing, stopped, banned or retired
 * @param reason is the code of the last link's end, roots-differ for a linked member whose state keeps differing, or empty
 * @param version is empty until the member has told it
 * @param grounds are any of closed-mesh, named, invitation, invited and ban
 */
public record MemberJson(
        String onionAddress,
        String name,
        String state,
        long sinceMillis,
        String reason,
        String sentence,
        String version,
        List<String> grounds) {}
