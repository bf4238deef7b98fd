package org.nonos.mesh.admin.node;

/**
 * Holds the token that has replaced the node's admin token or read token.
 *
 * @param secret is sent as the bearer token
 */
public record NewTokenJson(String secret) {

    @Override
    public String toString() {
        return "NewTokenJson[hidden]";
    }
}
