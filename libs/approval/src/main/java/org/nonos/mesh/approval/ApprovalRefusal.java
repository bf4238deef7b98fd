package org.nonos.mesh.approval;

import org.nonos.mesh.protocol.wire.Decoded;

/** Says why approvals or keys cannot be used. The message is a clause for the user, without a capital or a full stop. */
public final class ApprovalRefusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ApprovalRefusal(String clause) {
        super(clause);
    }

    public String clause() {
        return String.valueOf(getMessage());
    }

    /** Returns the value, or refuses with a clause that begins with the subject. */
    public static <T> T valueOf(Decoded<T> decoded, String subject) {
        return switch (decoded) {
            case Decoded.Ok<T>(T value) -> value;
            case Decoded.Refused<T>(String _, String detail) ->
                throw new ApprovalRefusal(subject + " cannot be used: " + detail);
        };
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new ApprovalRefusal(otherwise);
        }
    }
}
