package org.nonos.mesh.tests.acceptance;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code tests/radio/run} and {@code tests/overlay/run}, which say what they try. */
@Timeout(value = 21, unit = TimeUnit.MINUTES)
@Tag("containers")
class CarriersIT {

    @TempDir
    Path folder;

    @Test
    void aCapsuleCrossesByLoraSatelliteAndCardAndAnInvitationOnPaper() throws Exception {
        Script.run(folder, 20, "radio/run");
    }

    @Test
    void aHiddenNodeWithoutItsDaemonIsSilentAndABridgeCarriesALink() throws Exception {
        Script.run(folder, 20, "overlay/run");
    }

    @Test
    void hiddenNodesFetchOverAnyoneWhereAPersonHasAgreedToItsTerms() throws Exception {
        Script.run(folder, 20, "overlay/run", "anyone");
    }
}
