package org.nonos.mesh.zone;

import java.io.IOException;
import org.nonos.mesh.protocol.wire.Decoded;

/** A zone's files are malformed, or exceed a limit. Trying again does not help. Messages contain no path or key. */
public final class ZoneException extends IOException {

    private static final long serialVersionUID = 1;

    private final String code;

    ZoneException(String code, String message) {
        super(message);
        this.code = code;
    }

    static ZoneException malformed(String code, String detail) {
        return new ZoneException(
                code, "the zone's files are malformed (" + detail + "); ask its owner to share them again");
    }

    static ZoneException tooLarge(String limit) {
        return new ZoneException(
                ZoneRefusal.TOO_LARGE.code(),
                "a zone holds at most " + limit + "; divide the files among several zones");
    }

    static <T> T require(Decoded<T> decoded) throws ZoneException {
        return switch (decoded) {
            case Decoded.Ok<T>(T value) -> value;
            case Decoded.Refused<T> refused -> throw malformed(refused.code(), refused.detail());
        };
    }

    /** Short and countable, like the code of a refusal. */
    public String code() {
        return code;
    }
}
