package org.nonos.mesh.admin.follow;

/**
 * Carries a message between {@code mesh follow} and its node. Other programs should not use it, because any release may change the messages.
 *
 * @param version the version of the messages, on which both sides must agree
 */
public record WriterMessageJson(int version, String message) {
    /** The message may contain a link. */
    @Override
    public String toString() {
        return "WriterMessageJson[]";
    }
}
