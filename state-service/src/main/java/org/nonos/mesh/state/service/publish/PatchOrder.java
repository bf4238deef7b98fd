package org.nonos.mesh.state.service.publish;

import java.util.Optional;
import org.nonos.mesh.protocol.capsule.PatchName;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Asks for the patches of one move of a label.
 *
 * @param base is the capsule that the label names before the move
 * @param urgent is true if the move must neither queue nor wait for a long encoding
 * @param updateSuffices is true if a small update ends the work, because the first download is ordered again after the move
 * @param background is true if nobody waits, so that the work yields to any other order
 */
public record PatchOrder(
        Optional<Bytes32> base, Bytes32 target, boolean urgent, boolean updateSuffices, boolean background) {

    PatchName update() {
        return new PatchName(base, target);
    }

    PatchName firstDownload() {
        return new PatchName(Optional.empty(), target);
    }
}
