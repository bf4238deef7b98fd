package org.nonos.mesh.state.api;

/** Names the owners of stored copies. The name of a follow or a label is its prefix followed by the name that the user knows. */
public final class Owners {

    public static final String OPERATOR = "operator";
    public static final String CACHE = "cache";
    public static final String FOLLOW = "follow:";
    public static final String LABEL = "label:";

    /** This kind of owner keeps what the last release file of a label has brought. */
    public static final String FILE = "file:";

    private Owners() {}

    public static boolean isFollow(String owner) {
        return owner.startsWith(FOLLOW);
    }

    /** Returns the name of a follow or a label without its prefix. */
    public static String nameOf(String owner) {
        return owner.substring(owner.indexOf(':') + 1);
    }
}
