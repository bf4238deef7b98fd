package org.nonos.mesh.gateway.service.web;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.secret.SecretText;
import org.nonos.mesh.protocol.text.SavedText;

/** The secret that admin calls show. Made at the first start, 0600, so that this machine's operator finds it by itself. */
public final class AdminToken {

    public static final String FILE = "admin-token";

    /** Where the admin API listens, for whoever reads the folder. */
    static final String URL_FILE = "admin-url";

    private static final int MIN_CHARS = 32;
    private static final int MAX_FILE_BYTES = 4096;

    private final byte[] token;
    private final byte[] readToken;

    private AdminToken(String token, String readToken) {
        this.token = token.getBytes(StandardCharsets.US_ASCII);
        this.readToken = readToken.getBytes(StandardCharsets.US_ASCII);
    }

    /** @throws OperatorError when the file is open to others, too short, or cannot be used */
    public static AdminToken open(Path folder, SecureRandom random) {
        return open(folder, null, null, random);
    }

    /** Supplied tokens are copied into the folder, because the command line looks for them there. */
    public static AdminToken open(
            Path folder, @Nullable Path adminSource, @Nullable Path readSource, SecureRandom random) {
        Path adminFile = folder.resolve(FILE);
        Path readFile = folder.resolve("read-token");
        String admin = adminSource == null ? read(adminFile, random) : supplied(adminSource);
        String read = readSource == null ? read(readFile, random) : supplied(readSource);
        if ((adminSource != null || readSource != null) && admin.equals(read)) {
            throw new OperatorError(
                    "admin-token-bad",
                    "The read token equals the admin token, so it would allow every change. Supply two different tokens.");
        }
        if (adminSource != null) {
            replace(adminFile, admin);
        }
        if (readSource != null) {
            replace(readFile, read);
        }
        return new AdminToken(admin, read);
    }

    /** The file's permissions are not checked, because Kubernetes mounts a Secret for the pod's group. */
    private static String supplied(Path source) {
        try (InputStream in = Files.newInputStream(source)) {
            String text = SavedText.read(
                    in.readNBytes(MAX_FILE_BYTES), why -> new OperatorError("admin-token-bad", source + " " + why));
            return Optional.of(text.strip())
                    .filter(AdminToken::isValid)
                    .orElseThrow(() -> new OperatorError(
                            "admin-token-bad",
                            source + " must hold one token of " + MIN_CHARS
                                    + " to 256 visible ASCII characters. Make one with: openssl rand -hex 32"));
        } catch (IOException e) {
            throw new OperatorError(
                    "admin-token-bad",
                    "The token file " + source
                            + " cannot be read. Check that it exists and that this user may read it.",
                    e);
        }
    }

    private static boolean isValid(String text) {
        return text.length() >= MIN_CHARS
                && text.length() <= 256
                && text.chars().allMatch(c -> c > ' ' && c < 127);
    }

    private static String read(Path file, SecureRandom random) {
        try {
            if (!Files.exists(file)) {
                replace(file, SecretText.generate(random));
            }
            DataFolder.refuseOpenPermissions(file);
            String text = Files.readString(file, StandardCharsets.US_ASCII).strip();
            if (!isValid(text)) {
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
