package org.nonos.mesh.rollout;

import org.jspecify.annotations.Nullable;

/** Why a release does not run. The message may quote the capsule, so it is shortened and has no control characters. */
public final class RolloutFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_CHARS = 1_000;
    private static final String OBSOLETE = "release-superseded";
    private static final String FAILED_ELSEWHERE = "failed-elsewhere";

    /** Says who can end the failure. */
    public enum Kind {
        /** The release does not meet the operator's terms. If it is running, it is stopped. */
        REFUSED,
        /** Somebody must act, for example by making room or by removing an edited file. */
        BLOCKED,
        /** The failure usually passes by itself, so it is reported only if it lasts. */
        TRANSIENT
    }

    private final Kind kind;
    private final String code;

    /** @param code an error code of the REST API */
    public RolloutFailure(Kind kind, String code, String sentence) {
        this(kind, code, sentence, null);
    }

    /** @param cause the failure in the host's own terms */
    public RolloutFailure(Kind kind, String code, String sentence, @Nullable Throwable cause) {
        super(sentence.substring(0, Math.min(sentence.length(), MAX_CHARS)).replaceAll("\\p{C}", " "), cause);
        this.kind = kind;
        this.code = code;
    }

    /** Returns the failure of a lookup that found the zone, but no capsule under the label. */
    public static RolloutFailure noCapsule() {
        return new RolloutFailure(
                Kind.BLOCKED,
                "unknown-name",
                "The zone has no such label, or the label names no capsule; check the spelling, or publish with mesh capsule publish --as.");
    }

    /** Returns the failure of a lookup that no other node has answered. */
    public static RolloutFailure unconfirmed() {
        return new RolloutFailure(
                Kind.TRANSIENT,
                "link-unreachable",
                "No other node that has the zone can be reached, so there may be a newer version; mesh doctor checks the connection.");
    }

    /** Returns the refusal of a waiting release that can never run. The core drops that release, unless the label still names it. */
    public static RolloutFailure obsolete(String sentence) {
        return new RolloutFailure(Kind.REFUSED, OBSOLETE, sentence);
    }

    /** Returns the refusal of a waiting release that another server has refused. The core drops that release too, unless the label still names it. */
    public static RolloutFailure failedElsewhere(String server) {
        return new RolloutFailure(
                Kind.BLOCKED,
                FAILED_ELSEWHERE,
                "The server " + server
                        + " has refused the release, so this server keeps its version. If that server was at fault, repair it, or retire it with mesh rollout forget.");
    }

    /** Returns whether the follower has not tried the release itself. */
    public boolean isHearsay() {
        return code.equals(FAILED_ELSEWHERE);
    }

    boolean isObsolete() {
        return code.equals(OBSOLETE) || isHearsay();
    }

    public Kind kind() {
        return kind;
    }

    public String code() {
        return code;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
