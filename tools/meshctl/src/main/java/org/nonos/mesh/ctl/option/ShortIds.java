package org.nonos.mesh.ctl.option;

import java.util.List;
import java.util.function.Function;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.protocol.text.ShortId;

/** Completes the first digits of an id, by asking the node for the list in which the id appears. */
public final class ShortIds {

    private ShortIds() {}

    /**
     * @param list must be ordered by id
     * @param noun names an item, such as "capsule"
     * @param command is the command that prints the list
     */
    public static <T> String expand(
            NodeClient client, PagedList<T> list, Function<T, String> idOf, ShortId id, String noun, String command) {
        List<String> matches = client.send(list.page(2, id.cursor())).items().stream()
                .map(idOf)
                .filter(id::matches)
                .toList();
        if (matches.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.NOT_FOUND,
                    "this node knows no " + noun + " whose id begins with " + id.digits() + "; check " + command
                            + ", or give all 64 digits");
        }
        if (matches.size() > 1) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    id.digits() + " is ambiguous, because it matches both " + String.join(" and ", matches)
                            + "; give more digits");
        }
        return matches.getFirst();
    }
}
