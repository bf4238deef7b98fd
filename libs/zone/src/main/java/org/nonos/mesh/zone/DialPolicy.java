package org.nonos.mesh.zone;

/** Whether a reader dials the addresses in a link, which shows its IP address to whoever made the link. */
public enum DialPolicy {
    ASK,
    ALWAYS,
    NEVER;

    /** Its key among a node's settings. */
    public static final String SETTING = "mesh.gateway.zones.dial-links";
}
