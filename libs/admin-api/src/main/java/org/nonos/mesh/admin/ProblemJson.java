package org.nonos.mesh.admin;

/**
 * Why a node refused a call (RFC 9457).
 *
 * @param code one of {@link ErrorCodes}; empty if something other than a node answered
 * @param detail for people; its wording may change
 */
public record ProblemJson(String type, String title, int status, String code, String detail) {

    /** A request with this header gets refusals that advise options of the {@code mesh} command. */
    public static final String COMMAND_HEADER = "X-Mesh-Command";
}
