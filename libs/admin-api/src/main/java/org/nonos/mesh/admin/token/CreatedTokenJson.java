package org.nonos.mesh.admin.token;

/**
 * Holds a new publish token. The node stores only a hash, so it cannot show the secret again.
 *
 * @param secret is sent as the bearer token
 */
public record CreatedTokenJson(PublishTokenJson token, String secret) {

    @Override
    public String toString() {
        return "CreatedTokenJson[" + token + "]";
    }
}
