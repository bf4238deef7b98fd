package org.nonos.mesh.gateway.service.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.secret.SecretText;

/** The secret that admin calls show. Made at the first start, 0600, so that this machine's operator finds it by itself. */
public final class AdminToken {

    public static final String FILE = "admin-token";

    /** Where the admin API listens, for whoever reads the folder. */
    static final String URL_FILE = "admin-url";

    private static final int MIN_CHARS = 32;

    private final byte[] token;
    private final byte[] readToken;

    private AdminToken(String token, String readToken) {
        this.token = token.getBytes(StandardCharsets.US_ASCII);
        this.readToken = readToken.getBytes(StandardCharsets.US_ASCII);
    }

    /** @throws OperatorError when the file is open to others, too short, or cannot be used */
    public static AdminToken open(Path folder, SecureRandom random) {
        return new AdminToken(read(folder.resolve(FILE), random), read(folder.resolve("read-token"), random));
    }

    private static String read(Path file, SecureRandom random) {
        try {
            if (!Files.exists(file)) {
                replace(file, SecretText.generate(random));
            }
            DataFolder.refuseOpenPermissions(file);
            String text = Files.readString(file, StandardCharsets.US_ASCII).strip();
            if (text.length() < MIN_CHARS
                    || text.length() > 256
                    || !text.chars().allMatch(c -> c > ' ' && c < 127)) {
                throw new OperatorError(
                        "admin-token-bad",
                        file + " must hold " + MIN_CHARS
                                + " to 256 visible characters; delete it to have a new one made");
            }
            return text;
        } catch (IOException e) {
            throw DataFolder.unusable(file + " cannot be used", e, file);
        }
    }

    static void writeUrl(Path folder, String url) {
        replace(folder.resolve(URL_FILE), url + "\n");
    }

    private static void replace(Path file, String text) {
        try {
            DataFolder.replacePrivateFile(file, text.getBytes(StandardCharsets.US_ASCII));
        } catch (StoreException e) {
            throw DataFolder.unusable(file + " cannot be used", e);
        }
    }

    /** In constant time for texts of one length. */
    boolean matches(String shown) {
        return MessageDigest.isEqual(token, shown.getBytes(StandardCharsets.UTF_8));
    }

    /** Whether it is this token, or the one that may only look. */
    boolean mayRead(String shown) {
        return matches(shown) || MessageDigest.isEqual(readToken, shown.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return "AdminToken[hidden]";
    }
}
