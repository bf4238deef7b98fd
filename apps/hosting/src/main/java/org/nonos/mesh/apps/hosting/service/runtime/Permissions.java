package org.nonos.mesh.apps.hosting.service.runtime;

import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.capsule.Invocation;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What a capsule may have of the real world, once the operator has seen that it asks for it. */
public final class Permissions {
    /** This word of {@code allow} lets a program run where no sandbox confines it. */
    static final String UNCONFINED = "unconfined";

    private static final SecureRandom RANDOM = new SecureRandom();

    private Permissions() {}

    /** Returns what is allowed to a capsule that has met the operator's requirement of a proof or of approvals. */
    public static String ofProved(String allowed) {
        return allowed + "," + UNCONFINED;
    }

    static List<String> words(String allowed) {
        return List.of(allowed.toLowerCase(Locale.ROOT).split("[,\\s]+"));
    }

    /** @param allowed words with commas between them */
    static void require(SandboxMessage.Opened capsule, String allowed) {
        if (!words(allowed).containsAll(capsule.asks())) {
            String asks = String.join(",", capsule.asks());
            throw CallFailure.conflict(
                    ErrorCodes.NEEDS_PERMISSION,
                    "The capsule asks for: " + asks
                            + ". A run with that access cannot get a receipt. To allow it, add --allow " + asks
                            + " (allow=" + asks + " over REST).");
        }
    }

    /** The time in whole seconds: a finer one would show this machine's drift. */
    static Invocation grant(SandboxMessage.Opened capsule, Invocation plain, long nowMillis) {
        byte[] seed = new byte[Bytes32.LENGTH];
        if (capsule.asksRandom()) {
            RANDOM.nextBytes(seed);
        }
        return plain.at(capsule.asksClock() ? TimeUnit.SECONDS.toNanos(nowMillis / 1_000) : 0, Bytes32.of(seed));
    }
}
