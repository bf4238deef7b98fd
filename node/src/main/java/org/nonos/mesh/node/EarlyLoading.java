package org.nonos.mesh.node;

import io.netty.handler.ssl.OpenSsl;
import org.nonos.mesh.kit.store.SqliteLibrary;
import org.nonos.mesh.proof.bls.Bls12381;
import org.springframework.boot.autoconfigure.preinitialize.BackgroundPreinitializer;

/**
 * Loads native libraries  on a second processor while the first reads the configuration. What fails here
 * fails again where it is needed, and is reported there.
 */
final class EarlyLoading implements BackgroundPreinitializer {

    @Override
    public void preinitialize() throws Exception {
        SqliteLibrary.load();
        Bls12381.problem();
        OpenSsl.ensureAvailability();
    }
}
