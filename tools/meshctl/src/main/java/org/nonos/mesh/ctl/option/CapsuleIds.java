package org.nonos.mesh.ctl.option;

import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.protocol.text.ShortId;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads the id of a capsule as the user typed it. The node is asked only to complete a short id. */
public final class CapsuleIds {
    public static final String HELP = "The capsule's id, or at least its first 8 digits if this node knows it.";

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

    public static String resolve(NodeClient client, String typed) {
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
        return ShortIds.expand(client, CapsuleApi.list(), CapsuleJson::capsuleId, id, "capsule", "mesh capsule list");
    }
}
