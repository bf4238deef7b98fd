package org.nonos.mesh.gateway.overlay;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** Authenticates at a control port (control-spec §3.5, §3.21, §3.24): by SAFECOOKIE, in which the daemon proves itself too, or by password. */
final class ControlLogin {

    private static final int COOKIE_BYTES = 32;
    private static final HexFormat HEX = HexFormat.of();

    private ControlLogin() {}

    /**
     * @param password no bytes where the operator has named none
     * @return whether the port lets in anybody
     */
    static boolean run(
            ControlPort port,
            ControlWire wire,
            OverlayEndpoint.Network network,
            byte[] password,
            RandomGenerator random)
            throws IOException {
        ControlPort.Reply info = port.ask("PROTOCOLINFO 1");
        List<String> methods = List.of(info.find("AUTH METHODS=(\\S+)")
                .orElseThrow(ControlPort::noControlPort)
                .split(",", -1));
        boolean open = methods.contains("NULL");
        byte[] proof;
        if (open) {
            proof = new byte[0];
        } else if (methods.contains("HASHEDPASSWORD") && password.length > 0) {
            proof = password;
        } else if (methods.contains("SAFECOOKIE")) {
            proof = challenge(port, cookie(info, wire, network), random);
        } else {
            throw new IOException("it wants a password; name its file in mesh.gateway.overlay.password-file, or set"
                    + " CookieAuthentication 1 in the daemon's configuration");
        }
        if (!port.ask(("AUTHENTICATE " + HEX.formatHex(proof)).strip()).isOk()) {
            throw new IOException("it refuses the password or cookie");
        }
        return open;
    }

    private static byte[] cookie(ControlPort.Reply info, ControlWire wire, OverlayEndpoint.Network network)
            throws IOException {
        String path = unescaped(info.find("(?m)COOKIEFILE=\"(.*)\"$").orElseThrow(ControlPort::noControlPort));
        byte[] cookie;
        try {
            cookie = wire.file(path, COOKIE_BYTES + 1);
        } catch (IOException e) {
            String group = switch (network) {
                case TOR -> "debian-tor";
                case ANYONE -> "debian-anon";
            };
            throw new IOException(
                    "its cookie " + path + " cannot be read; on Debian, add this user to the group " + group, e);
        }
        if (cookie.length != COOKIE_BYTES) {
            throw new IOException(path + " is not a cookie file");
        }
        return cookie;
    }

    /** Bytes beyond ASCII are written in octal. */
    private static String unescaped(String quoted) {
        String bytes = Pattern.compile("\\\\([0-3][0-7]{2}|.)")
                .matcher(quoted)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1).length() == 1
                                ? found.group(1)
                                : Character.toString(Integer.parseInt(found.group(1), 8))));
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    private static byte[] challenge(ControlPort port, byte[] cookie, RandomGenerator random) throws IOException {
        byte[] nonce = new byte[COOKIE_BYTES];
        random.nextBytes(nonce);
        ControlPort.Reply reply = port.ask("AUTHCHALLENGE SAFECOOKIE " + HEX.formatHex(nonce));
        if (!reply.isOk()) {
            throw new IOException("it refuses AUTHCHALLENGE with " + reply.refusal());
        }
        byte[] signed = new ByteWriter()
                .bytes(cookie)
                .bytes(nonce)
                .bytes(field(reply, "SERVERNONCE"))
                .toArray();
        if (!MessageDigest.isEqual(hmac("server-to-controller", signed), field(reply, "SERVERHASH"))) {
            throw new IOException("the program at that port could not prove that it knows the cookie");
        }
        return hmac("controller-to-server", signed);
    }

    private static byte[] field(ControlPort.Reply reply, String name) throws IOException {
        return HEX.parseHex(reply.find(name + "=(\\p{XDigit}{64})").orElseThrow(ControlPort::noControlPort));
    }

    private static byte[] hmac(String direction, byte[] message) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(
                    ("Tor safe cookie authentication " + direction + " hash").getBytes(StandardCharsets.US_ASCII),
                    "HmacSHA256"));
            return mac.doFinal(message);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java has no HMAC-SHA256", e);
        }
    }
}
