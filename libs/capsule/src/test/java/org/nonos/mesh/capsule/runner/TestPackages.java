package org.nonos.mesh.capsule.runner;

import java.io.IOException;
import java.util.Map;

/** Opens packages for the tests of other modules. */
public final class TestPackages {

    private TestPackages() {}

    /** The files that the capsule's program would see. */
    public static Map<String, byte[]> files(byte[] capsule) throws IOException {
        return CapsulePackage.open(capsule).files();
    }
}
