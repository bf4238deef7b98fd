package org.nonos.mesh.trust.fee;

import java.util.Arrays;
import org.nonos.mesh.protocol.wire.ByteReader;

/** Reads the constants that rows hold by name. */
final class StoredNames {

    private static final int MAX_BYTES = 32;

    private StoredNames() {}

    /** Fails the reader for a name that is none of them. */
    static <E extends Enum<E>> E read(ByteReader in, E[] constants) {
        String name = in.text(MAX_BYTES);
        return Arrays.stream(constants)
                .filter(constant -> constant.name().equals(name))
                .findFirst()
                .orElseGet(() -> {
                    in.fail("unknown-name", "a stored state that this release does not know");
                    return constants[0];
                });
    }
}
