package org.nonos.mesh.ctl.command.capsule;

import java.util.List;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads the id of a capsule as the user typed it. The node is asked only to complete a short id. */
public final class CapsuleIds {
    static final String HELP = "The capsule's id, or at least its first 8 digits if this node knows it.";

    private CapsuleIds() {}

    public static String resolve(NodeOptions node, String typed) {
        return ShortId.of(typed)
                .map(id -> {
                    try (NodeClient client = node.connect()) {
                        return expand(client, id);
                    }
                })
                .orElseGet(() -> whole(typed));
    }

    static String resolve(NodeClient client, String typed) {
        return ShortId.of(typed).map(id -> expand(client, id)).orElseGet(() -> whole(typed));
    }

    private static String whole(String typed) {
        return TypedId.parse(typed)
                .asOptional()
                .map(Bytes32::hex)
                .orElseThrow(() -> new CtlFailure(
                        ExitCode.USAGE,
                        "\"" + typed
                                + "\" is not a capsule id; an id has 64 hexadecimal digits, and the first 8 are enough for"
                                + " the capsules that mesh capsule list shows"));
    }

    private static String expand(NodeClient client, ShortId id) {
        List<String> matches = client.send(CapsuleApi.list().page(2, id.cursor())).items().stream()
                .map(CapsuleJson::capsuleId)
                .filter(id::matches)
                .toList();
        if (matches.isEmpty()) {
            throw new CtlFailure(
                    ExitCode.NOT_FOUND,
                    "this node knows no capsule whose id begins with " + id.digits()
                            + "; check mesh capsule list, or give all 64 digits");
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
