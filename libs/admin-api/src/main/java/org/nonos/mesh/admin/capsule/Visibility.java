package org.nonos.mesh.admin.capsule;

/** Names the values of the JSON field {@code visibility}. */
public final class Visibility {

    /** Only those who have the link of a zone that has released the capsule can list or read it. */
    public static final String PRIVATE = "private";

    /** Every node of the mesh can list and read the capsule. In a closed mesh, those are its members. */
    public static final String PUBLIC = "public";

    private Visibility() {}

    public static String of(boolean isPrivate) {
        return isPrivate ? PRIVATE : PUBLIC;
    }
}
