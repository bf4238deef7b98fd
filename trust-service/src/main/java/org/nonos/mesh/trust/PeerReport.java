package org.nonos.mesh.trust;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * A program on the host says that another node has misbehaved.
 *
 * @param reason is one line for the operator, and never leaves this node
 */
public record PeerReport(NodeId subject, String reason) {

    static final int MAX_REASON_BYTES = 200;

    public static Decoded<PeerReport> check(NodeId subject, String reason) {
        return reason.isBlank() || reason.getBytes(UTF_8).length > MAX_REASON_BYTES || !TypedText.isPlainLine(reason)
                ? Decoded.refused(
                        "bad-reason",
                        "A report needs a reason of one line, with at most " + MAX_REASON_BYTES + " bytes.")
                : Decoded.ok(new PeerReport(subject, reason));
    }
}
