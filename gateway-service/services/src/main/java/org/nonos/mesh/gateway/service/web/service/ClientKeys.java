package org.nonos.mesh.gateway.service.web.service;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads the keys of those who may know of a service. */
final class ClientKeys {

    private ClientKeys() {}

    static List<Bytes32> of(List<@Nullable String> clients) {
        return clients.stream().map(ClientKeys::key).toList();
    }

    private static Bytes32 key(@Nullable String hex) {
        return TypedId.parse(Objects.requireNonNullElse(hex, ""))
                .asOptional()
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_CLIENT_KEY, "A client key must be 64 hexadecimal digits."));
    }
}
