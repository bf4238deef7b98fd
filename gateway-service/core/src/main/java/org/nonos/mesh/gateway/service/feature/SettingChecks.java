package org.nonos.mesh.gateway.service.feature;

import java.net.InetAddress;

/** Checks of settings below {@code mesh.gateway}; each throws an IllegalArgumentException that names the key. */
public final class SettingChecks {

    private SettingChecks() {}

    /** @param least 0 where a free port may be taken */
    public static void port(String key, int value, int least) {
        if (value < least || value > 65_535) {
            throw new IllegalArgumentException(
                    "mesh.gateway." + key + " must be " + least + " to 65535, but is " + value);
        }
    }

    /** A literal; no name is looked up. */
    public static InetAddress address(String key, String text) {
        try {
            return InetAddress.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "mesh.gateway." + key + " must be an IP address, but is \"" + text + "\"", e);
        }
    }
}
