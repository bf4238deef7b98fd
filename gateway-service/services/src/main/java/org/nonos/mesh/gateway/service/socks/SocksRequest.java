package org.nonos.mesh.gateway.service.socks;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * What a program asks of a SOCKS server: version 5 (RFC 1928, with user name and password of RFC 1929) or 4a, by which a
 * name too comes as it is. User names and passwords open nothing here: programs with different ones never share a circuit.
 *
 * @param version 5 or 4
 * @param isolation a hash of user name and password; empty without
 * @param host a name as the program gave it
 */
public record SocksRequest(int version, String isolation, String host, int port) {

    static final int SOCKS5 = 5;
    static final int SOCKS4 = 4;

    private static final int NO_AUTHENTICATION = 0;
    private static final int USER_NAME = 2;
    private static final int NONE_ACCEPTABLE = 0xff;
    private static final int CONNECT = 1;
    private static final int IPV4 = 1;
    private static final int DOMAIN_NAME = 3;
    private static final int IPV6 = 4;
    private static final int TLS_HANDSHAKE = 22;
    private static final int MAX_TEXT_BYTES = 255;

    /** "unexpected_message", in clear, so that the program says more than that the connection broke. */
    static final byte[] TLS_ALERT = {21, 3, 3, 0, 2, 2, 10};

    /** The program asked for what this server does not do. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;
        private final SocksRefusal reason;
        private final String asked;
        private final transient byte[] answer;

        Refused(SocksRefusal reason, byte[] answer) {
            this(reason, "", answer);
        }

        /** @param asked the destination, which is no name of the mesh */
        Refused(SocksRefusal reason, String asked, byte[] answer) {
            super(reason.code());
            this.reason = reason;
            this.asked = asked;
            this.answer = answer;
        }

        SocksRefusal reason() {
            return reason;
        }

        String asked() {
            return asked;
        }

        byte[] answer() {
            return answer;
        }

        public String code() {
            return reason.code();
        }
    }

    /** Reads a request and answers all of it but the last reply. No field is longer than 255 bytes. */
    public static SocksRequest read(InputStream in, OutputStream out) throws IOException {
        int first = u8(in);
        return switch (first) {
            case SOCKS5 -> socks5(in, out);
            case SOCKS4 -> socks4(in);
            case TLS_HANDSHAKE -> throw new Refused(SocksRefusal.TLS, TLS_ALERT);
            default ->
                throw new Refused(
                        first >= 'A' && first <= 'Z' ? SocksRefusal.HTTP : SocksRefusal.NOT_SOCKS, new byte[0]);
        };
    }

    private static SocksRequest socks5(InputStream in, OutputStream out) throws IOException {
        String isolation = authenticate(in, out, bytes(in, u8(in)));
        byte[] head = bytes(in, 4);
        if (head[0] != SOCKS5) {
            throw new Refused(SocksRefusal.NOT_SOCKS, new byte[0]);
        }
        if (head[1] != CONNECT) {
            throw new Refused(SocksRefusal.COMMAND, SocksReply.COMMAND_NOT_SUPPORTED.encode(SOCKS5));
        }
        byte[] unsupported = SocksReply.ADDRESS_TYPE_NOT_SUPPORTED.encode(SOCKS5);
        return switch (head[3]) {
            case DOMAIN_NAME -> {
                String host = text(bytes(in, u8(in)));
                yield new SocksRequest(SOCKS5, isolation, host, u16(in));
            }
            case IPV4 -> throw new Refused(SocksRefusal.BARE_ADDRESS, address(bytes(in, 4)), unsupported);
            case IPV6 -> throw new Refused(SocksRefusal.BARE_ADDRESS, address(bytes(in, 16)), unsupported);
            default -> throw new Refused(SocksRefusal.ADDRESS_TYPE, unsupported);
        };
    }

    private static String authenticate(InputStream in, OutputStream out, byte[] methods) throws IOException {
        boolean open = false;
        boolean named = false;
        for (byte method : methods) {
            open |= method == NO_AUTHENTICATION;
            named |= method == USER_NAME;
        }
        if (!open && !named) {
            throw new Refused(SocksRefusal.METHOD, new byte[] {SOCKS5, (byte) NONE_ACCEPTABLE});
        }
        out.write(new byte[] {SOCKS5, (byte) (named ? USER_NAME : NO_AUTHENTICATION)});
        out.flush();
        if (!named) {
            return "";
        }
        if (u8(in) != 1) {
            throw new Refused(SocksRefusal.NOT_SOCKS, new byte[] {1, 1});
        }
        byte[] user = bytes(in, u8(in));
        byte[] password = bytes(in, u8(in));
        out.write(new byte[] {1, 0});
        out.flush();
        return isolation(user, password);
    }

    /** A name follows where the address is 0.0.0.x: that is SOCKS4a. */
    private static SocksRequest socks4(InputStream in) throws IOException {
        int command = u8(in);
        int port = u16(in);
        byte[] ip = bytes(in, 4);
        byte[] user = untilZero(in);
        if (command != CONNECT) {
            throw new Refused(SocksRefusal.COMMAND, SocksReply.COMMAND_NOT_SUPPORTED.encode(SOCKS4));
        }
        if (ip[0] != 0 || ip[1] != 0 || ip[2] != 0 || ip[3] == 0) {
            throw new Refused(
                    SocksRefusal.BARE_ADDRESS, address(ip), SocksReply.ADDRESS_TYPE_NOT_SUPPORTED.encode(SOCKS4));
        }
        String isolation = user.length == 0 ? "" : isolation(user, new byte[0]);
        return new SocksRequest(SOCKS4, isolation, text(untilZero(in)), port);
    }

    private static byte[] untilZero(InputStream in) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        for (int next = u8(in); next != 0; next = u8(in)) {
            if (text.size() == MAX_TEXT_BYTES) {
                throw new Refused(SocksRefusal.TOO_LONG, SocksReply.GENERAL_FAILURE.encode(SOCKS4));
            }
            text.write(next);
        }
        return text.toByteArray();
    }

    private static String isolation(byte[] user, byte[] password) {
        return Hashes.domain("socks-isolation", new byte[] {(byte) user.length}, user, password)
                .hex();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    private static String address(byte[] bytes) throws IOException {
        return InetAddress.getByAddress(bytes).getHostAddress();
    }

    private static int u16(InputStream in) throws IOException {
        byte[] both = bytes(in, 2);
        return (both[0] & 0xff) << 8 | both[1] & 0xff;
    }

    private static int u8(InputStream in) throws IOException {
        return bytes(in, 1)[0] & 0xff;
    }

    private static byte[] bytes(InputStream in, int count) throws IOException {
        byte[] read = in.readNBytes(count);
        if (read.length < count) {
            throw new Refused(SocksRefusal.TRUNCATED, new byte[0]);
        }
        return read;
    }

    /** Neither user name nor destination belongs into a log. */
    @Override
    public String toString() {
        return "SocksRequest[]";
    }
}
