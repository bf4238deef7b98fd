package org.nonos.mesh.kit.boot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.local.LocalProperties;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.layer.Realm;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Keeps a node in its realm where typographic quotes are part of the name, as release 0.1.0 read {@code mesh.realm=“home”}.
 *
 * <p>The gateway records the realm of each start in its folder; an identity without that record is of release 0.1.0. Layers in
 * other processes may see neither, and gossip has no folder at all, so they take the gateway's decision from a file beside the
 * local token.
 */
public final class QuotedRealm {

    private static final Logger LOG = LoggerFactory.getLogger(QuotedRealm.class);

    /** A property that is there if the realm has two readings, and true if the one with quotes counts. */
    private static final String KEPT = "quoted-realm.kept";

    private static final long POLL_MILLIS = 200;

    private final Path gatewayFolder;
    private final Path recordFile;
    private final Path sharedFile;
    private final String realm;

    private QuotedRealm(Environment environment) {
        Binder settings = Binder.get(environment);
        MeshProperties mesh = settings.bindOrCreate("mesh", MeshProperties.class);
        Path token = settings.bindOrCreate("mesh.local", LocalProperties.class).tokenFileOf(mesh.home());
        this.gatewayFolder = mesh.folder(Layer.GATEWAY);
        this.recordFile = gatewayFolder.resolve("realm");
        this.sharedFile = Path.of(token + ".realm");
        this.realm = mesh.realm();
    }

    /** Chooses between the setting and its reading with quotes, before any bean sees it. Writes nothing. */
    static void resolve(ConfigurableEnvironment environment, String written) {
        QuotedRealm node = new QuotedRealm(environment);
        String withQuotes = environment.resolvePlaceholders(written);
        if (withQuotes.equals(node.realm) || withQuotes.length() > Realm.MAX_NAME_CHARS) {
            return;
        }
        boolean kept = MeshApplication.runsHere(environment, Layer.GATEWAY)
                ? node.livesIn(withQuotes)
                : node.awaitGateway(withQuotes).equals(withQuotes);
        String chosen = kept ? withQuotes : node.realm;
        LOG.info(
                "mesh.realm is \"{}\"; {}",
                chosen,
                kept
                        ? "this node keeps the quotes as part of the name"
                        : "nodes of release 0.1.0 treat its quotes as part of the name");
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("quoted-realm", Map.of(KEPT, kept, "mesh.realm", chosen)));
    }

    /** Whether a new node with the same settings would be in another realm. */
    public static boolean isKept(Environment environment) {
        return environment.getProperty(KEPT, Boolean.class, false);
    }

    /**
     * For the gateway, before it opens its folder: an identity that is made first would pass for an old one after a crash.
     *
     * @throws OperatorError when the folder is unusable or belongs to a running node
     */
    public static void record(Environment environment) {
        QuotedRealm node = new QuotedRealm(environment);
        try (DataFolder _ = DataFolder.open(node.gatewayFolder)) {
            node.write(node.recordFile);
            if (environment.containsProperty(KEPT) || Files.exists(node.sharedFile)) {
                node.write(node.sharedFile);
            }
        }
    }

    private boolean livesIn(String name) {
        return read(recordFile).map(name::equals).orElseGet(() -> Files.exists(gatewayFolder.resolve("identity.key")));
    }

    /** A file from the gateway's previous start serves too: it stays with whichever reading it had then. */
    private String awaitGateway(String withQuotes) {
        for (boolean first = true; ; first = false) {
            Optional<String> chosen = read(sharedFile).filter(it -> it.equals(realm) || it.equals(withQuotes));
            if (chosen.isPresent()) {
                return chosen.get();
            }
            if (first) {
                LOG.warn(
                        "mesh.realm has typographic quotes, so this service waits for the gateway to record the"
                                + " realm in {}; start the gateway with the same setting, or write its realm in straight quotes",
                        sharedFile);
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                throw new OperatorError("stopped", "stopped while waiting for the realm in " + sharedFile, e);
            }
        }
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw DataFolder.unusable(file + " cannot be read", e, file);
        }
    }

    /** A full disk does not stop a node that has its identity, and the next start tries again. */
    private void write(Path file) {
        try {
            if (!read(file).equals(Optional.of(realm))) {
                Files.createDirectories(file.resolveSibling("").toAbsolutePath());
                DataFolder.replacePrivateFile(file, (realm + "\n").getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException | StoreException e) {
            LOG.warn("the realm is not recorded: {}", e.getMessage());
        }
    }
}
