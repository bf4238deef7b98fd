package org.nonos.mesh.protocol.secret;

/**
 * What a {@link SecretScanner} found; never the secret itself.
 *
 * @param kind a noun phrase, such as "a node's identity key"
 * @param entry the archive entry that holds it; empty outside archives
 */
public record FoundSecret(String kind, String entry) {

    /** For a message: "a node's identity key (in gateway/identity.key)". */
    public String describe() {
        return entry.isEmpty() ? kind : kind + " (in " + entry.replaceAll("[\\p{Cc}\\p{Cf}]", "?") + ")";
    }

    FoundSecret within(String outer) {
        return outer.isEmpty() ? this : new FoundSecret(kind, entry.isEmpty() ? outer : outer + "/" + entry);
    }
}
