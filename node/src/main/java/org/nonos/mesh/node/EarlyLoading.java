package org.nonos.mesh.node;

import io.netty.handler.ssl.OpenSsl;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import org.nonos.mesh.proof.bls.Bls12381;
import org.springframework.boot.autoconfigure.preinitialize.BackgroundPreinitializer;
import org.sqlite.SQLiteJDBCLoader;

/**
 * Loads native libraries and curve tables on a second processor while the first reads the configuration. What fails here
 * fails again where it is needed, and is reported there.
 */
final class EarlyLoading implements BackgroundPreinitializer {

    @Override
    public void preinitialize() throws Exception {
        SQLiteJDBCLoader.initialize();
        Bls12381.problem();
        OpenSsl.ensureAvailability();
        KeyPairGenerator linkKeys = KeyPairGenerator.getInstance("EC");
        linkKeys.initialize(new ECGenParameterSpec("secp256r1"));
        linkKeys.generateKeyPair();
    }
}
