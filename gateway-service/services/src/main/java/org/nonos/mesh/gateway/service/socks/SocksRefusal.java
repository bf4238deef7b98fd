package org.nonos.mesh.gateway.service.socks;

/** Why a program gets no connection, as it is counted, and what the operator is told, if it is for people to mend. */
enum SocksRefusal {
    TRUNCATED("socks-truncated", ""),
    TOO_LONG("socks-too-long", ""),
    NOT_SOCKS("socks-version", ""),
    HTTP("socks-version", "a program is using this port as an HTTP proxy; give it socks5h://%1$s"),
    TLS("socks-version", "a program is using this port as an HTTPS proxy; give it socks5h://%1$s"),
    METHOD(
            "socks-method",
            "a program wants to log in with a method that this proxy does not support; use any user"
                    + " name, or none"),
    COMMAND("socks-command", "a program asks for more than a TCP connection, such as UDP; switch that off in it"),
    ADDRESS_TYPE("socks-address-type", ""),
    BARE_ADDRESS(
            "socks-address-type",
            "a program asks for the IP address %2$s, and the mesh has none; let the proxy look names up, with"
                    + " socks5h://%1$s or the program's setting for DNS over the proxy"),
    OUTSIDE(
            "socks-host",
            "a program asks for \"%2$s\", but this proxy cannot reach anything outside the mesh; let"
                    + " only names that end in .mesh go to this proxy"),
    TLS_TO_NAME(
            "socks-unreachable",
            "a program begins TLS with a name of the mesh; use http://, or give it a SOCKS user name, as in socks5h://any:any@%1$s"),
    UNREACHABLE("socks-unreachable", "");

    private final String code;
    private final String advice;

    SocksRefusal(String code, String advice) {
        this.code = code;
        this.advice = advice;
    }

    String code() {
        return code;
    }

    /**
     * What to do about it, or an empty text.
     *
     * @param proxy this proxy's "host:port"
     * @param asked the destination as the program gave it
     */
    String advice(String proxy, String asked) {
        return advice.formatted(proxy, asked.replaceAll("[\\p{C}\\p{Zl}\\p{Zp}]", "?"));
    }

    boolean leadsOutside() {
        return this == BARE_ADDRESS || this == OUTSIDE;
    }
}
