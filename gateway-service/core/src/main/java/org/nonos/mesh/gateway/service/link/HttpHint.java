package org.nonos.mesh.gateway.service.link;

import java.nio.charset.StandardCharsets;

/** An answer in HTTP for programs and people that take another port of this node for a web server or an HTTP proxy. */
public final class HttpHint {

    private HttpHint() {}

    /** @param status number and sentence, in ASCII; the page says the same, since few clients show a status in full */
    public static byte[] answer(String status) {
        String page = status.substring(status.indexOf(' ') + 1) + "\n";
        return ("HTTP/1.1 " + status + "\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: " + page.length()
                        + "\r\nConnection: close\r\n\r\n" + page)
                .getBytes(StandardCharsets.US_ASCII);
    }
}
