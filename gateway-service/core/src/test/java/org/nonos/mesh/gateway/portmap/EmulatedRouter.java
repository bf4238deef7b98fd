package org.nonos.mesh.gateway.portmap;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A router with one table of mappings for its three protocols. */
final class EmulatedRouter implements Router {

    static final String HERE = "192.168.1.5";

    record Entry(String client, int port, String description, long leaseSeconds) {}

    final Map<Integer, Entry> table = new TreeMap<>();
    Set<String> protocols;
    String outside = "203.0.113.1";

    /** Some routers answer a renewal with error 718, as if another machine had the port. */
    boolean refusesRenewals;

    boolean namesOwners = true;
    int deletions;

    EmulatedRouter(String... protocols) {
        this.protocols = Set.of(protocols);
    }

    void pass(long seconds) {
        table.values().removeIf(it -> it.leaseSeconds > 0 && it.leaseSeconds <= seconds);
        table.replaceAll(
                (_, it) -> new Entry(it.client, it.port, it.description, Math.max(0, it.leaseSeconds - seconds)));
    }

    @Override
    public InetAddress ownAddress() {
        return InetAddress.ofLiteral(HERE);
    }

    @Override
    public Optional<byte[]> ask(byte[] request) {
        if (!protocols.contains(request[0] == 2 ? "PCP" : "NAT-PMP")) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(request);
        byte[] address = InetAddress.ofLiteral(outside).getAddress();
        ByteBuffer answer;
        if (request[0] == 2) {
            answer = ByteBuffer.wrap(request.clone())
                    .putChar(42, lease(in.getChar(40), in.getChar(42), in.getInt(4)))
                    .put(56, address);
        } else if (request[1] == 0) {
            answer = ByteBuffer.allocate(12).put(8, address);
        } else {
            answer = ByteBuffer.allocate(16)
                    .putChar(8, in.getChar(4))
                    .putChar(10, lease(in.getChar(4), in.getChar(6), in.getInt(8)))
                    .putInt(12, in.getInt(8));
        }
        return Optional.of(answer.put(1, (byte) (request[1] | 0x80)).array());
    }

    private char lease(int port, int suggested, int seconds) {
        table.values().removeIf(it -> it.client.equals(HERE) && it.port == port);
        int granted = suggested;
        while (table.containsKey(granted)) {
            granted++;
        }
        if (seconds > 0) {
            table.put(granted, new Entry(HERE, port, "", seconds));
        }
        return (char) granted;
    }

    @Override
    public Optional<String> search(String request) {
        return Optional.of("Location: http://192.168.1.1/d").filter(_ -> protocols.contains("UPnP"));
    }

    @Override
    public Optional<String> get(String url) {
        return Optional.of(
                "<serviceType>urn:schemas-upnp-org:service:WANIPConnection:1</serviceType><controlURL>c</controlURL>");
    }

    @Override
    public Optional<String> call(String base, String url, String action, String body) {
        if (!protocols.contains("UPnP")) {
            return Optional.empty();
        }
        if (action.endsWith("#GetExternalIPAddress")) {
            return Optional.of("<GetExternalIPAddressResponse><NewExternalIPAddress>" + outside + "</");
        }
        int outsidePort = Integer.parseInt(argument(body, "ExternalPort"));
        Entry present = table.get(outsidePort);
        if (action.endsWith("#AddPortMapping")) {
            if (present != null && (refusesRenewals || !present.client.equals(HERE))) {
                return Optional.of("<errorCode>718</");
            }
            table.put(
                    outsidePort,
                    new Entry(
                            argument(body, "InternalClient"),
                            Integer.parseInt(argument(body, "InternalPort")),
                            argument(body, "PortMappingDescription"),
                            Long.parseLong(argument(body, "LeaseDuration"))));
            return Optional.of("<AddPortMappingResponse>");
        }
        if (present == null) {
            return Optional.of("<errorCode>714</");
        }
        if (action.endsWith("#DeletePortMapping")) {
            deletions++;
            table.remove(outsidePort);
            return Optional.of("<DeletePortMappingResponse>");
        }
        return Optional.of(
                namesOwners
                        ? "<NewInternalClient>%s</><NewInternalPort>%d</><NewPortMappingDescription>%s</><NewLeaseDuration>%d</>"
                                .formatted(present.client, present.port, present.description, present.leaseSeconds)
                        : "<errorCode>401</");
    }

    private static String argument(String body, String name) {
        Matcher found = Pattern.compile("<New" + name + ">([^<]*)").matcher(body);
        return found.find() ? found.group(1) : "";
    }
}
