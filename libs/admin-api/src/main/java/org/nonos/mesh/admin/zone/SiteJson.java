package org.nonos.mesh.admin.zone;

/** @param url for a browser on the node's machine; it contains no link, and works on no other node */
public record SiteJson(String url) {

    @Override
    public String toString() {
        return "SiteJson[]";
    }
}
