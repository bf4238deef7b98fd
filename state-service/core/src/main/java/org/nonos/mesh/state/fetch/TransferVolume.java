package org.nonos.mesh.state.fetch;

import java.util.function.BooleanSupplier;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.state.api.FetchOptions.Profile;
import org.nonos.mesh.state.api.TransferShape;

/** Counts the padding that a fetch must still request, and estimates the traffic of the rest of the fetch. */
final class TransferVolume {

    private final ShardLayout layout;
    private final Profile profile;
    private final BooleanSupplier isPadded;
    private long paddingLeft;

    /** @param isPadded is asked each time, because a public fetch can become an unlisted one */
    TransferVolume(ShardLayout layout, Profile profile, BooleanSupplier isPadded) {
        this.layout = layout;
        this.profile = profile;
        this.isPadded = isPadded;
        padFor(layout.length());
    }

    /** Pads the fetch to the size class of a download of this length. */
    void padFor(long bytes) {
        paddingLeft = bytes == 0
                ? 0
                : TransferShape.of(new ShardLayout(bytes, layout.coding()), profile)
                        .padding();
    }

    void paddingRequested() {
        paddingLeft--;
    }

    /** Makes up for an answer that will not come. */
    void padOnceMore() {
        paddingLeft++;
    }

    long paddingDue() {
        return isPadded.getAsBoolean() ? paddingLeft : 0;
    }

    long expectedTrafficBytes(GenerationWindow window) {
        long parities = profile == Profile.FAST
                ? (long) window.missingGenerations() * layout.coding().parityShards()
                : 0;
        return trafficBytes(window.missingChunks() + parities + paddingDue());
    }

    /** Every answer has the same size, padding included. Cells, requests and TLS add less than a tenth. */
    static long trafficBytes(long answers) {
        long bytes = answers * TransferShape.ANSWER_BYTES;
        return bytes + bytes / 10;
    }
}
