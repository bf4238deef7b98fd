package org.nonos.mesh.gateway.service.socks;

import org.nonos.mesh.onion.cell.EndReason;

/** What a SOCKS server says to a CONNECT: RFC 1928 §6, or one of the two answers that SOCKS4 has. */
enum SocksReply {
    SUCCEEDED(0),
    GENERAL_FAILURE(1),
    NOT_ALLOWED(2),
    HOST_UNREACHABLE(4),
    CONNECTION_REFUSED(5),
    TTL_EXPIRED(6),
    COMMAND_NOT_SUPPORTED(7),
    ADDRESS_TYPE_NOT_SUPPORTED(8);

    private static final int GRANTED_4 = 90;
    private static final int REJECTED_4 = 91;

    private final int number;

    SocksReply(int number) {
        this.number = number;
    }

    /**
     * With an address of zeros: where the stream starts is nobody's business.
     *
     * @param version of the request, 4 or 5
     */
    byte[] encode(int version) {
        return version == SocksRequest.SOCKS4
                ? new byte[] {0, (byte) (this == SUCCEEDED ? GRANTED_4 : REJECTED_4), 0, 0, 0, 0, 0, 0}
                : new byte[] {5, (byte) number, 0, 1, 0, 0, 0, 0, 0, 0};
    }

    static SocksReply of(EndReason reason) {
        return switch (reason) {
            case NO_SERVICE -> CONNECTION_REFUSED;
            case TIMEOUT -> TTL_EXPIRED;
            case RESOURCE_LIMIT -> GENERAL_FAILURE;
            case DONE, FAILED, PROTOCOL -> HOST_UNREACHABLE;
        };
    }
}
