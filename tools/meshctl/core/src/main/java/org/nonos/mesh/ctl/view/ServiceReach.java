package org.nonos.mesh.ctl.view;

/** The command that reaches an exposed service from another machine, by what usually listens on its port. */
public final class ServiceReach {

    private static final int HTTP = 80;
    private static final int HTTPS = 443;
    private static final int SSH = 22;

    private enum Speaks {
        UNKNOWN,
        SSH,
        HTTPS,
        NO_HTTP
    }

    private ServiceReach() {}

    /**
     * @param port the one that callers name; where it tells nothing, the port behind it does
     * @param socks "host:port" of the SOCKS5 proxy
     */
    public static String command(String address, int port, int targetPort, String socks) {
        Speaks named = speaks(port);
        return switch (named == Speaks.UNKNOWN ? speaks(targetPort) : named) {
            case SSH ->
                "ssh -o ProxyCommand='nc -X 5 -x " + socks + " %h %p' " + (port == SSH ? "" : "-p " + port + " ")
                        + address;
            // The address proves who answers; a certificate has another name in it.
            case HTTPS -> curl(socks) + "--insecure https://" + address + (port == HTTPS ? "" : ":" + port) + "/";
            case NO_HTTP -> "nc -X 5 -x " + socks + " " + address + " " + port;
            case UNKNOWN -> curl(socks) + "http://" + address + (port == HTTP ? "" : ":" + port) + "/";
        };
    }

    private static String curl(String socks) {
        return "curl --socks5-hostname " + socks + " ";
    }

    private static Speaks speaks(int port) {
        return switch (port) {
            case SSH, 2222 -> Speaks.SSH;
            case HTTPS, 8443 -> Speaks.HTTPS;
            // FTP, telnet, mail, DNS, LDAP, IRC, MQTT, Git, desktops, databases, caches.
            case 21,
                    23,
                    25,
                    53,
                    110,
                    143,
                    389,
                    465,
                    587,
                    636,
                    993,
                    995,
                    1433,
                    1521,
                    1883,
                    3306,
                    3389,
                    5222,
                    5432,
                    5672,
                    5900,
                    6379,
                    6667,
                    6697,
                    8883,
                    9418,
                    11211,
                    27017 -> Speaks.NO_HTTP;
            default -> Speaks.UNKNOWN;
        };
    }
}
