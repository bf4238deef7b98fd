package org.nonos.mesh.gateway.service.site;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.util.regex.Pattern;

/** Reads which compression a visitor accepts (RFC 9110 §12.5.3). */
final class AcceptEncoding {

    private static final Pattern GZIP_REFUSED = Pattern.compile("gzip\\s*;\\s*[qQ]=0(\\.0*)?\\s*(,|$)");

    private AcceptEncoding() {}

    static boolean allowsGzip(HttpHeaders request) {
        for (String line : request.getAll(HttpHeaderNames.ACCEPT_ENCODING)) {
            if (line.contains("gzip")) {
                return line.indexOf(';') < 0 || !GZIP_REFUSED.matcher(line).find();
            }
        }
        return false;
    }
}
