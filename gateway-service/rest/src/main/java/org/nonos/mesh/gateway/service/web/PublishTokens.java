package org.nonos.mesh.gateway.service.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.token.CreatedTokenJson;
import org.nonos.mesh.admin.token.PublishTokenJson;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.protocol.secret.SecretText;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Hashes;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the tokens with limited rights: those that publish or download under one label, and those of capsule managers. A token has 192 random bits, so a fast hash protects it, and comparing hashes
 * reveals nothing about it. A change blocks until it is on the disk.
 */
public final class PublishTokens {

    public static final String FILE = "publish-tokens.json";

    static final int MAX_TOKENS = 200;

    private static final int MAX_DESCRIPTION_CHARS = 100;
    private static final int ID_CHARS = 12;

    /**
     * @param label is empty for a manager's token
     * @param downloads is true if the token reads the label's releases, and does not publish them
     */
    record Details(
            String tokenId,
            String label,
            String description,
            long createdAtMillis,
            @Nullable Boolean downloads) {}

    record Stored(String hash, Details token) {
        Stored {
            Objects.requireNonNull(hash);
            Objects.requireNonNull(token.tokenId());
            Objects.requireNonNull(token.label());
        }
    }

    /** Represents a valid token, and tells its running requests when it is revoked. */
    record Valid(Stored stored, Sinks.Empty<Void> revocation) {
        Valid(Stored stored) {
            this(Objects.requireNonNull(stored), Sinks.empty());
        }

        PublishTokenJson token() {
            Details it = stored.token();
            String scope = it.label().isEmpty()
                    ? PublishTokenJson.MANAGER
                    : Boolean.TRUE.equals(it.downloads()) ? PublishTokenJson.DOWNLOAD : PublishTokenJson.PUBLISH;
            return new PublishTokenJson(it.tokenId(), scope, it.label(), it.description(), it.createdAtMillis());
        }

        Mono<Void> whenRevoked() {
            return revocation.asMono();
        }
    }

    private final Path file;
    private final SecureRandom random;
    private final LongSupplier clock;
    private volatile List<Valid> valid;

    /** @throws OperatorError if the file cannot be read */
    public PublishTokens(Path folder, SecureRandom random, LongSupplier clock) {
        this.file = folder.resolve(FILE);
        this.random = random;
        this.clock = clock;
        this.valid = Files.exists(file) ? read(file) : List.of();
    }

    private static List<Valid> read(Path file) {
        try {
            return Stream.of(JsonMapper.shared().readValue(file, Stored[].class))
                    .map(Valid::new)
                    .toList();
        } catch (JacksonException e) {
            throw new OperatorError(
                    "data-folder-unusable",
                    file + " cannot be read. Delete it, and create new tokens with mesh rollout token create.",
                    e);
        }
    }

    public CreatedTokenJson createForManager(String description) {
        return create("", description);
    }

    /** @param label must be a valid {@code LABEL.ZONE} in lower case */
    public CreatedTokenJson create(String label, String description) {
        return create(label, description, false);
    }

    public CreatedTokenJson createForDownloads(String label, String description) {
        return create(label, description, true);
    }

    private synchronized CreatedTokenJson create(String label, String description, boolean downloads) {
        if (description.length() > MAX_DESCRIPTION_CHARS || !TypedText.isPlainLine(description)) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "A description must be one line of at most " + MAX_DESCRIPTION_CHARS
                            + " characters, without marks that change the direction of text.");
        }
        if (valid.size() >= MAX_TOKENS) {
            throw CallFailure.conflict(
                    ErrorCodes.LIMIT_REACHED,
                    "This node has reached its limit of " + MAX_TOKENS
                            + " publish tokens; remove one with mesh rollout token revoke.");
        }
        String secret = SecretText.generate(random);
        String hash = hash(secret);
        Valid created = new Valid(new Stored(
                hash, new Details(hash.substring(0, ID_CHARS), label, description, clock.getAsLong(), downloads)));
        store(Stream.concat(valid.stream(), Stream.of(created)).toList());
        return new CreatedTokenJson(created.token(), secret);
    }

    public List<PublishTokenJson> all() {
        return valid.stream().map(Valid::token).toList();
    }

    /** The refusal does not repeat the id, because the caller may have given the secret by mistake. */
    public synchronized void revoke(String tokenId) {
        Valid revoked = valid.stream()
                .filter(it -> it.token().tokenId().equalsIgnoreCase(tokenId))
                .findFirst()
                .orElseThrow(() -> CallFailure.notFound(
                        ErrorCodes.NOT_FOUND, "No publish token has this id; mesh rollout token list shows the ids."));
        store(valid.stream().filter(it -> !it.equals(revoked)).toList());
        revoked.revocation().tryEmitEmpty();
    }

    /** This call does not block. */
    Optional<Valid> find(String secret) {
        String hash = hash(secret);
        return valid.stream().filter(it -> it.stored().hash().equals(hash)).findFirst();
    }

    private void store(List<Valid> next) {
        DataFolder.replacePrivateFile(
                file,
                JsonMapper.shared()
                        .writeValueAsBytes(next.stream().map(Valid::stored).toList()));
        valid = next;
    }

    private static String hash(String secret) {
        return Hashes.sha256(secret.getBytes(UTF_8)).hex();
    }
}
