package org.nonos.mesh.proof.receipt;

import java.util.OptionalInt;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * The former name of {@link SlotStore}.
 *
 * @deprecated implement {@link SlotStore}
 */
@Deprecated
public interface SlotBook extends SlotStore {

    @Override
    OptionalInt take(long cycle, Bytes32 what, int from, int slots);

    /** The former name of {@link SlotStore.SlotStoreUnavailableException}, and caught as one. */
    final class SlotBookUnavailableException extends SlotStoreUnavailableException {
        private static final long serialVersionUID = 1L;

        public SlotBookUnavailableException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
