package org.nonos.mesh.apps.sharing.zone;

import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.ZoneRefusal;

/** Why work on a zone failed. The message is a sentence for the user, and holds no address or path. */
public final class ZoneFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** What a caller can act on. */
    public enum Reason {
        BAD_INPUT,
        BAD_LINK,
        BAD_TICKET,
        CONTAINS_SECRET,
        UNKNOWN_NAME,
        EXPIRED,
        WITHDRAWN,
        UNREACHABLE,
        OUTDATED,
        NO_SUCH_ZONE,
        NO_SUCH_FILE,
        NO_SUCH_READ,
        NOT_FOUND,
        MALFORMED,
        DENIED,
        CONFLICT,
        STALE_BASE,
        NO_SUCH_CAPSULE,
        SHRUNK,
        SUPERSEDED,
        KNOWN_BAD,
        UNAPPROVED,
        NO_ROOM,
        /** A table is full, and stays so until something is removed. */
        LIMIT_REACHED,
        /** All places are taken just now. */
        BUSY
    }

    private final Reason reason;
    private final String conflictCode;

    public ZoneFailure(Reason reason, String sentence) {
        this(reason, ErrorCodes.CONFLICT, sentence);
    }

    private ZoneFailure(Reason reason, String conflictCode, String sentence) {
        super(sentence);
        this.reason = reason;
        this.conflictCode = conflictCode;
    }

    /** Creates a {@link Reason#CONFLICT}. Only clients tell these apart, by one of the {@link ErrorCodes}. */
    public static ZoneFailure conflict(String code, String sentence) {
        return new ZoneFailure(Reason.CONFLICT, code, sentence);
    }

    public String conflictCode() {
        return conflictCode;
    }

    /** Returns the value, or throws its refusal. */
    public static <T> T require(Decoded<T> decoded, Reason byDefault) {
        return switch (decoded) {
            case Decoded.Ok<T>(T value) -> value;
            case Decoded.Refused<T>(String code, String detail) -> throw of(code, detail, byDefault);
        };
    }

    /** From a code and a clause of the zone library. */
    public static ZoneFailure of(String code, String clause, Reason byDefault) {
        Reason reason = switch (ZoneRefusal.of(code)) {
            case EXPIRED -> Reason.EXPIRED;
            case WITHDRAWN -> Reason.WITHDRAWN;
            case UNREACHABLE, FUTURE_HEAD -> Reason.UNREACHABLE;
            case OUTDATED -> Reason.OUTDATED;
            case UNKNOWN_PETNAME, UNKNOWN_LABEL -> Reason.UNKNOWN_NAME;
            case TOO_LARGE, TOO_FRAGMENTED, SIZE_CHANGED -> Reason.BAD_INPUT;
            case MISTYPED, CUT_OFF, OTHER -> byDefault;
        };
        return new ZoneFailure(reason, Character.toUpperCase(clause.charAt(0)) + clause.substring(1) + ".");
    }

    /** For a thread that was interrupted; keeps its flag. */
    public static ZoneFailure interrupted() {
        Thread.currentThread().interrupt();
        return new ZoneFailure(Reason.UNREACHABLE, "This node is stopping.");
    }

    public Reason reason() {
        return reason;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
