package org.nonos.mesh.proof.attached;

import java.util.List;
import org.nonos.mesh.protocol.wire.Bytes32;

/** One entry of the table of releases. */
public sealed interface ZkvmRelease {

    /** Returns a name such as "RISC Zero 3.0". */
    String title();

    /**
     * Proofs of this release are accepted.
     *
     * @param constants the parameters that the release fixes; only SP1's nonce follows them
     */
    record Accepted(Zkvm zkvm, String title, CircuitKey key, List<Bytes32> constants) implements ZkvmRelease {

        /** Tells whether a proof uses this release's key and constants. */
        boolean matches(Binding.ByJournal program, CircuitKey used) {
            return program.name().zkvm() == zkvm
                    && used.equals(key)
                    && program.parameters().stream()
                            .limit(constants.size())
                            .toList()
                            .equals(constants);
        }
    }

    /** Proofs of this release are refused even if their equation holds. */
    record Revoked(String title, String reason) implements ZkvmRelease {}
}
