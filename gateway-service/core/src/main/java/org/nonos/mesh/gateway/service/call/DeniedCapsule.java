package org.nonos.mesh.gateway.service.call;

import io.grpc.Status;
import java.util.Optional;
import org.nonos.mesh.admin.ErrorCodes;

/** The state layer's refusal of a capsule on the deny list. */
public final class DeniedCapsule {
    private DeniedCapsule() {}

    /** Empty for any other failure. */
    public static Optional<CallFailure> in(Throwable failure) {
        return Optional.of(Status.fromThrowable(failure))
                .filter(status -> status.getCode() == Status.Code.PERMISSION_DENIED)
                .map(status -> new CallFailure(
                        CallFailure.Kind.FORBIDDEN, ErrorCodes.DENIED, String.valueOf(status.getDescription())));
    }
}
