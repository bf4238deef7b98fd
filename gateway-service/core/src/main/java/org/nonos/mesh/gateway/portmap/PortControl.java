package org.nonos.mesh.gateway.portmap;

import java.util.Arrays;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** The MAP request of PCP (RFC 6887 §11) and that of its forerunner NAT-PMP (RFC 6886 §3), for TCP over IPv4. */
public final class PortControl {

    public static final int NONCE_BYTES = 12;

    private static final int ANSWER = 0x80;
    private static final int PCP_VERSION = 2;
    private static final int PCP_MAP = 1;
    private static final int TCP = 6;
    private static final int PCP_NETWORK_FAILURE = 7;
    private static final int PMP_ADDRESS = 0;
    private static final int PMP_MAP_TCP = 2;
    private static final int PMP_NETWORK_FAILURE = 3;
    private static final byte[] IPV4_IN_IPV6 = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    private PortControl() {}

    /** @param nonce the same for each renewal and for the deletion, which has a lifetime and a suggested port of 0 */
    static Mapping byPcp(Router router, int port, int suggestedPort, long lifetimeSeconds, byte[] nonce) {
        byte[] request = new ByteWriter()
                .u8(PCP_VERSION)
                .u8(PCP_MAP)
                .u16(0)
                .u32(lifetimeSeconds)
                .bytes(IPV4_IN_IPV6)
                .bytes(router.ownAddress().getAddress())
                .bytes(nonce)
                .u8(TCP)
                .bytes(new byte[3])
                .u16(port)
                .u16(suggestedPort)
                .bytes(IPV4_IN_IPV6)
                .u32(0)
                .toArray();
        return router.ask(request).map(answer -> readPcp(answer, nonce)).orElseGet(Mapping.Silent::new);
    }

    /** Any bytes. */
    public static Mapping readPcp(byte[] answer, byte[] nonce) {
        ByteReader in = new ByteReader(answer);
        boolean fits = in.u16() == (PCP_VERSION << 8 | ANSWER | PCP_MAP);
        int code = in.u16() & 0xff;
        long lifetimeSeconds = in.u32();
        in.bytes(16);
        fits &= Arrays.equals(in.bytes(NONCE_BYTES), nonce);
        in.bytes(6);
        int port = in.u16();
        in.bytes(IPV4_IN_IPV6.length);
        String host = dotted(in);
        if (!fits || in.failed()) {
            return new Mapping.Silent();
        }
        return code == 0
                ? Mapping.granted("PCP", host, port, lifetimeSeconds)
                : code == PCP_NETWORK_FAILURE ? new Mapping.NotOutermost() : new Mapping.Refused("PCP", code);
    }

    static Mapping byNatPmp(Router router, int port, int suggestedPort, long lifetimeSeconds) {
        byte[] request = new ByteWriter()
                .u16(PMP_MAP_TCP)
                .u16(0)
                .u16(port)
                .u16(suggestedPort)
                .u32(lifetimeSeconds)
                .toArray();
        return router.ask(new byte[] {0, PMP_ADDRESS})
                .flatMap(address -> router.ask(request).map(answer -> readNatPmp(address, answer)))
                .orElseGet(Mapping.Silent::new);
    }

    /** Any bytes: the answers to the question for the address, and to that for the port. */
    public static Mapping readNatPmp(byte[] address, byte[] answer) {
        ByteReader first = new ByteReader(address);
        ByteReader second = new ByteReader(answer);
        if (first.u16() != (ANSWER | PMP_ADDRESS) || second.u16() != (ANSWER | PMP_MAP_TCP)) {
            return new Mapping.Silent();
        }
        int code = Math.max(first.u16(), second.u16());
        if (code != 0) {
            return code == PMP_NETWORK_FAILURE ? new Mapping.NotOutermost() : new Mapping.Refused("NAT-PMP", code);
        }
        first.u32();
        second.bytes(6);
        Mapping granted = Mapping.granted("NAT-PMP", dotted(first), second.u16(), second.u32());
        return first.failed() || second.failed() ? new Mapping.Silent() : granted;
    }

    private static String dotted(ByteReader in) {
        return in.u8() + "." + in.u8() + "." + in.u8() + "." + in.u8();
    }
}
