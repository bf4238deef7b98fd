package org.nonos.mesh.gateway.service.web;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.secret.KnownSecrets;
import org.nonos.mesh.protocol.secret.SecretText;
import org.nonos.mesh.protocol.text.SavedText;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The secret that admin calls show. Made at the first start, 0600, so that this machine's operator finds it by itself. */
public final class AdminToken {

    public static final String FILE = "admin-token";

    /** Where the admin API listens, for whoever reads the folder. */
    static final String URL_FILE = "admin-url";

    private static final int MIN_CHARS = 32;
    private static final int MAX_FILE_BYTES = 4096;

    /** Says what a token allows. */
    public enum Kind {
        ADMIN(FILE),
        READ("read-token");

        private final String file;

        Kind(String file) {
            this.file = file;
        }
    }

    /** Is one value of a token, from its creation until it is replaced. */
    static final class Secret {
        private final Kind kind;
        private final String text;
        private final PageLogin login;
        private final Sinks.Empty<Void> replaced = Sinks.empty();

        private Secret(Kind kind, String text) {
            this.kind = kind;
            this.text = text;
            this.login = PageLogin.of(text);
        }

        Kind kind() {
            return kind;
        }

        Mono<Void> whenReplaced() {
            return replaced.asMono();
        }

        /** Compares in constant time for texts of one length. */
        private boolean is(String shown) {
            return MessageDigest.isEqual(
                    text.getBytes(StandardCharsets.US_ASCII), shown.getBytes(StandardCharsets.UTF_8));
        }
    }

    private final Path folder;
    private final Map<Kind, Path> sources = new EnumMap<>(Kind.class);
    private final SecureRandom random;
    private final Map<Kind, Secret> secrets = new ConcurrentHashMap<>();
    private volatile List<KnownSecrets.SecretFile> asFiles = List.of();

    private AdminToken(Path folder, SecureRandom random) {
        this.folder = folder;
        this.random = random;
    }

    /** @throws OperatorError when the file is open to others, too short, or cannot be used */
    public static AdminToken open(Path folder, SecureRandom random) {
        return open(folder, null, null, random);
    }

    /** Supplied tokens are copied into the folder, because the command line looks for them there. */
    public static AdminToken open(
            Path folder, @Nullable Path adminSource, @Nullable Path readSource, SecureRandom random) {
        AdminToken tokens = new AdminToken(folder, random);
        if (adminSource != null) {
            tokens.sources.put(Kind.ADMIN, adminSource);
        }
        if (readSource != null) {
            tokens.sources.put(Kind.READ, readSource);
        }
        tokens.reload();
        return tokens;
    }

    /**
     * Takes the tokens that the files hold now, and makes a new one for a file that has been deleted.
     *
     * @return whether a token has changed
     * @throws OperatorError if a file is unusable. Both tokens then stay as they are
     */
    synchronized boolean reload() {
        String admin = inFile(Kind.ADMIN);
        String read = inFile(Kind.READ);
        // A folder whose own two files are equal has always started.
        if (!sources.isEmpty()) {
            requireDifferent(admin, read);
        }
        boolean adminChanged = adopt(Kind.ADMIN, admin);
        boolean readChanged = adopt(Kind.READ, read);
        return adminChanged || readChanged;
    }

    /** Throws what a start with these files would throw, and changes nothing. */
    public static void checkSupplied(@Nullable Path adminSource, @Nullable Path readSource) {
        List<String> tokens = Stream.concat(Stream.ofNullable(adminSource), Stream.ofNullable(readSource))
                .map(AdminToken::supplied)
                .toList();
        if (tokens.size() == 2) {
            requireDifferent(tokens.getFirst(), tokens.getLast());
        }
    }

    private static void requireDifferent(String admin, String read) {
        if (admin.equals(read)) {
            throw new OperatorError(
                    "admin-token-bad",
                    "The read token equals the admin token, so it would allow every change. Supply two different tokens.");
        }
    }

    private String inFile(Kind kind) {
        Path source = sources.get(kind);
        return source == null ? read(folder.resolve(kind.file), random) : supplied(source);
    }

    private boolean adopt(Kind kind, String text) {
        Secret old = secrets.get(kind);
        if (old != null && old.is(text)) {
            return false;
        }
        if (sources.containsKey(kind)) {
            replace(folder.resolve(kind.file), text);
        }
        secrets.put(kind, new Secret(kind, text));
        asFiles = secrets.values().stream()
                .map(it -> new KnownSecrets.SecretFile(
                        Objects.requireNonNull(KnownSecrets.DATA_FOLDER_FILES.get("gateway/" + it.kind.file)),
                        it.text.getBytes(StandardCharsets.US_ASCII)))
                .toList();
        if (old != null) {
            old.replaced.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        }
        return true;
    }

    /** Makes a new token, and returns it once it is on the disk and the old one is void. It is empty for a token that the operator supplies. */
    public synchronized Optional<String> renew(Kind kind) {
        if (sources.containsKey(kind)) {
            return Optional.empty();
        }
        String text = SecretText.generate(random);
        DataFolder.replacePrivateFile(folder.resolve(kind.file), text.getBytes(StandardCharsets.US_ASCII));
        adopt(kind, text);
        return Optional.of(text);
    }

    /** Returns the present tokens, which must never be published. The list stays the same object until a token changes. */
    public List<KnownSecrets.SecretFile> asFiles() {
        return asFiles;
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

    Optional<Secret> find(String shown) {
        return first(it -> it.is(shown));
    }

    Optional<Secret> find(PageLogin shown) {
        return first(it -> it.login.matches(shown));
    }

    private Optional<Secret> first(Predicate<Secret> wanted) {
        return Stream.of(Kind.values())
                .flatMap(kind -> Stream.ofNullable(secrets.get(kind)))
                .filter(wanted)
                .findFirst();
    }

    /** Whether it is the admin token, or the one that may only look. */
    boolean mayRead(String shown) {
        return find(shown).isPresent();
    }

    @Override
    public String toString() {
        return "AdminToken[hidden]";
    }
}
