package org.nonos.mesh.admin.zone;

/** A petname. */
public record NameJson(String name, String link) {
    @Override
    public String toString() {
        return "NameJson[]";
    }
}
