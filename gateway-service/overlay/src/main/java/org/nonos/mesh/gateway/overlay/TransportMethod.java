package org.nonos.mesh.gateway.overlay;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.discovery.Bridge;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.link.Carrier;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * What a pluggable transport says once it works (Tor's pt-spec §3.3): where it listens and, as a server, what its clients must know.
 *
 * @param arguments {@code key=value;…}; empty for a client
 */
public record TransportMethod(Endpoint listener, String arguments) {

    private static final Pattern CLIENT = Pattern.compile("CMETHOD obfs4 socks5 (\\S+)");
    private static final Pattern SERVER =
            Pattern.compile("SMETHOD obfs4 (\\S+) ARGS:([!-~]{1," + Bridge.MAX_ARGUMENT_BYTES + "})");
    private static final Pattern ERROR = Pattern.compile("(?:ENV|VERSION|[CS]METHOD)-ERROR ([ -~]{1,200}).*");

    /** From one line of its output. The code {@code failed} has its own words for the operator; other lines are {@code other-line}. */
    public static Decoded<TransportMethod> parse(String line) {
        Matcher client = CLIENT.matcher(line);
        Matcher server = SERVER.matcher(line);
        Matcher error = ERROR.matcher(line);
        if (client.matches()) {
            return Endpoint.parse(client.group(1)).then(at -> Decoded.ok(new TransportMethod(at, "")));
        }
        if (server.matches()) {
            return Endpoint.parse(server.group(1))
                    .then(at ->
                            Decoded.ok(new TransportMethod(at, server.group(2).replace(',', ';'))));
        }
        return error.matches()
                ? Decoded.refused("failed", error.group(1))
                : Decoded.refused("other-line", "nothing about obfs4");
    }

    /** One of this node's own invitations, signed anew with this server as its bridge at that address. */
    public String inviting(String uri, Endpoint reachedAt, Signer signer) {
        return Invitation.parse(uri)
                .asOptional()
                .orElseThrow()
                .with(new Bridge(Carrier.OBFS4.id(), arguments, reachedAt))
                .uri(signer);
    }

    @Override
    public String toString() {
        return "TransportMethod[" + listener + "]";
    }
}
