package org.nonos.mesh.gateway.portmap;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.discovery.Endpoint;

/**
 * Port mapping by UPnP (WANIPConnection:1 and :2, WANPPPConnection:1). The few elements that matter are picked out of the
 * text: no XML parser sees what a router sends, and what routers send is often no well-formed XML.
 */
record InternetGateway(Router router, String base, String service, String controlUrl) {

    private static final String SEARCH =
            "M-SEARCH * HTTP/1.1\r\nHOST: 239.255.255.250:1900\r\nMAN: \"ssdp:discover\"\r\nMX: 1\r\n"
                    + "ST: urn:schemas-upnp-org:device:InternetGatewayDevice:1\r\n\r\n";
    private static final Pattern LOCATION = Pattern.compile("(?im)^location: ?(\\S{1,256})");
    private static final Pattern CONNECTION =
            Pattern.compile("urn:schemas-upnp-org:service:WAN(IP|PPP)Connection:[12]");
    private static final int INVALID_ARGUMENTS = 402;
    private static final int NO_SUCH_ENTRY = 714;
    private static final int CONFLICT = 718;
    private static final int ONLY_PERMANENT = 725;
    private static final int MOST_SERVICES = 4;

    private static final String DESCRIPTION = "mesh";

    /** A lease that is shorter than this might end before the next renewal. */
    private static final long SHORT_LEASE_SECONDS = 2 * PortMapper.LONGEST_PAUSE_SECONDS;

    /** Another machine of the home may have the port already. */
    private static final int PORTS_TRIED = 4;

    /** The router's connections; it may list some that are not in use. */
    static List<InternetGateway> of(Router router) {
        return router.search(SEARCH).map(LOCATION::matcher).filter(Matcher::find).map(found -> found.group(1)).stream()
                .flatMap(location -> describedAt(router, location))
                .toList();
    }

    /** URLBase takes precedence. The location follows it, for a router whose URLBase is out of date. */
    private static Stream<InternetGateway> describedAt(Router router, String location) {
        String description = router.get(location).orElse("");
        return Stream.of(element(description, "URLBase"), location)
                .filter(base -> !base.isEmpty())
                .flatMap(base -> Arrays.stream(description.split("</service>"))
                        .map(part -> new InternetGateway(
                                router, base, element(part, "serviceType"), element(part, "controlURL")))
                        .filter(gateway -> CONNECTION.matcher(gateway.service).matches())
                        .limit(MOST_SERVICES));
    }

    /** @param granted the outside port that the router has granted before, which is tried first; 0 if there is none */
    Mapping map(int port, int granted, long lifetimeSeconds) {
        String address = call("GetExternalIPAddress", "");
        if (!address.contains("GetExternalIPAddressResponse")) {
            return refusal(address);
        }
        String host = element(address, "NewExternalIPAddress");
        if (!Endpoint.isPublic(host + ":" + port)) {
            return new Mapping.NotOutermost();
        }
        int[] candidates = IntStream.concat(IntStream.of(granted), IntStream.range(port, port + PORTS_TRIED))
                .filter(outside -> outside > 0 && outside <= 0xffff)
                .distinct()
                .toArray();
        for (int outside : candidates) {
            String answer = lease(port, outside, lifetimeSeconds);
            if (errorCode(answer) == CONFLICT) {
                String entry = entry(outside);
                if (!isOwn(entry, port, outside == granted)) {
                    continue;
                }
                // This router refuses to renew a lease. Deleting it may cut connections, so that waits until the lease
                // is nearly over.
                if (!endsSoon(entry)) {
                    return Mapping.granted("UPnP", host, outside, lifetimeSeconds);
                }
                call("DeletePortMapping", which(outside));
                answer = lease(port, outside, lifetimeSeconds);
            }
            return answer.contains("AddPortMappingResponse")
                    ? Mapping.granted("UPnP", host, outside, lifetimeSeconds)
                    : refusal(answer);
        }
        return new Mapping.Refused("UPnP", CONFLICT);
    }

    /** A router that has restarted may have given the port to another machine, whose mapping must stay. */
    void unmap(int port, int outside) {
        String entry = entry(outside);
        if (!isEntry(entry) || leadsHere(entry, port)) {
            call("DeletePortMapping", which(outside));
        }
    }

    private String entry(int outside) {
        return call("GetSpecificPortMappingEntry", which(outside));
    }

    /**
     * A forwarding that the user has entered at the router is not the node's, even if it leads here.
     *
     * @param grantedBefore decides if the router does not say who has the port
     */
    private boolean isOwn(String entry, int port, boolean grantedBefore) {
        if (!isEntry(entry)) {
            return grantedBefore && errorCode(entry) != NO_SUCH_ENTRY;
        }
        return leadsHere(entry, port)
                && (grantedBefore || element(entry, "NewPortMappingDescription").equals(DESCRIPTION));
    }

    private static boolean isEntry(String answer) {
        return !element(answer, "NewInternalClient").isEmpty();
    }

    private boolean leadsHere(String entry, int port) {
        return element(entry, "NewInternalClient").equals(router.ownAddress().getHostAddress())
                && element(entry, "NewInternalPort").equals(String.valueOf(port));
    }

    /** A duration of 0 means that the lease is permanent. */
    private static boolean endsSoon(String entry) {
        String seconds = element(entry, "NewLeaseDuration");
        return seconds.matches("[1-9]\\d{0,9}") && Long.parseLong(seconds) < SHORT_LEASE_SECONDS;
    }

    private String lease(int port, int outside, long lifetimeSeconds) {
        String answer = add(port, outside, lifetimeSeconds);
        // Some routers that have only permanent leases call any other an invalid argument.
        return errorCode(answer) == ONLY_PERMANENT || errorCode(answer) == INVALID_ARGUMENTS
                ? add(port, outside, 0)
                : answer;
    }

    private String add(int port, int outside, long lifetimeSeconds) {
        return call(
                "AddPortMapping",
                which(outside)
                        + argument("InternalPort", port)
                        + argument("InternalClient", router.ownAddress().getHostAddress())
                        + argument("Enabled", 1)
                        + argument("PortMappingDescription", DESCRIPTION)
                        + argument("LeaseDuration", lifetimeSeconds));
    }

    private static String which(int outsidePort) {
        return argument("RemoteHost", "") + argument("ExternalPort", outsidePort) + argument("Protocol", "TCP");
    }

    private static String argument(String name, Object value) {
        return "<New" + name + ">" + value + "</New" + name + ">";
    }

    private String call(String action, String arguments) {
        String body = "<?xml version=\"1.0\"?><s:Envelope xmlns:s=\"http://schemas.xmlsoap.org/soap/envelope/\""
                + " s:encodingStyle=\"http://schemas.xmlsoap.org/soap/encoding/\"><s:Body><u:" + action + " xmlns:u=\""
                + service + "\">" + arguments + "</u:" + action + "></s:Body></s:Envelope>";
        return router.call(base, controlUrl, service + "#" + action, body).orElse("");
    }

    private static Mapping refusal(String answer) {
        return errorCode(answer) == 0 ? new Mapping.Silent() : new Mapping.Refused("UPnP", errorCode(answer));
    }

    private static int errorCode(String answer) {
        String code = element(answer, "errorCode");
        return code.matches("\\d{1,4}") ? Integer.parseInt(code) : 0;
    }

    private static String element(String text, String name) {
        Matcher found =
                Pattern.compile("<" + name + "[^<>]{0,256}>([^<]{0,256})<").matcher(text);
        return found.find() ? found.group(1).strip() : "";
    }
}
