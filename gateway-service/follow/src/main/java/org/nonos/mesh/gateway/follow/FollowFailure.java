package org.nonos.mesh.gateway.follow;

/** Why a version does not run. The message may quote the capsule, so it is shortened and has no control characters. */
public final class FollowFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final int MAX_CHARS = 500;

    private final String code;
    private final boolean refusal;

    /**
     * @param code an error code of the REST API
     * @param refusal true if the version itself is at fault, and false if the network or this node is
     */
    public FollowFailure(String code, String sentence, boolean refusal) {
        super(sentence.substring(0, Math.min(sentence.length(), MAX_CHARS)).replaceAll("\\p{C}", " "));
        this.code = code;
        this.refusal = refusal;
    }

    public String code() {
        return code;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }

    boolean isRefusal() {
        return refusal;
    }
}
