package org.nonos.mesh.apps.releases.service.follow;

import io.grpc.StatusRuntimeException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.nonos.mesh.gateway.service.call.CallFailure;

/**
 * Repeats the calls that look up a release's manifest while the line is slow. The state layer gives a lookup nine seconds, in which a slow
 * line may not even build the circuit, and the next attempt finds that circuit ready.
 */
record SlowLookups(BooleanSupplier isLineSlow) {

    /** The attempts take about two minutes. */
    private static final int MAX_ATTEMPTS = 12;

    <T> T repeat(BooleanSupplier wanted, Supplier<T> lookup) {
        for (int attempt = 1; ; attempt++) {
            try {
                return lookup.get();
            } catch (StatusRuntimeException e) {
                CallFailure.Kind kind = CallFailure.of(e).kind();
                boolean unanswered = kind == CallFailure.Kind.NOT_FOUND || kind == CallFailure.Kind.UNAVAILABLE;
                if (attempt == MAX_ATTEMPTS || !unanswered || !isLineSlow.getAsBoolean() || !wanted.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }
}
