package org.nonos.mesh.kit.boot;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.local.LocalProperties;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.text.TypedText;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Gives the realm's name its {@linkplain TypedText#name one spelling}, but keeps a node in the realm in which it has last run with the same
 * setting. Release 0.1.0 read typographic quotes as part of the name, and releases up to 0.6.0 did so with no-break spaces and invisible characters.
 *
 * <p>The gateway records the realm of each start in its folder; an identity without that record is of release 0.1.0. Layers in
 * other processes may see neither, and gossip has no folder at all, so they take the gateway's decision from a file beside the
 * local token.
 */
public final class RealmSpelling {

    private static final Logger LOG = LoggerFactory.getLogger(RealmSpelling.class);

    /** A property that is there if the realm has several readings, and true if an earlier one counts. */
    private static final String KEPT = "realm-spelling.kept";

    private static final long POLL_MILLIS = 200;

    private final Path gatewayFolder;
    private final Path recordFile;
    private final Path sharedFile;
    private final String realm;

    private RealmSpelling(Environment environment) {
        Binder settings = Binder.get(environment);
        MeshProperties mesh = settings.bindOrCreate("mesh", MeshProperties.class);
        Path token = settings.bindOrCreate("mesh.local", LocalProperties.class).tokenFileOf(mesh.home());
        this.gatewayFolder = mesh.folder(Layer.GATEWAY);
        this.recordFile = gatewayFolder.resolve("realm");
        this.sharedFile = Path.of(token + ".realm");
        this.realm = mesh.realm();
    }

    /**
     * Chooses among the readings of the setting, before any bean sees it. Writes nothing.
     *
     * @param withQuotes is present if the setting stands in typographic quotes
     */
    static void resolve(ConfigurableEnvironment environment, Optional<String> withQuotes) {
        String given = Binder.get(environment).bind("mesh.realm", String.class).orElse("");
        String plain = TypedText.name(given);
        List<String> earlier = Stream.concat(
                        withQuotes.map(environment::resolvePlaceholders).stream(), Stream.of(given))
                .filter(it -> !it.equals(plain) && it.length() <= Realm.MAX_NAME_CHARS)
                .toList();
        if (earlier.isEmpty()) {
            return;
        }
        RealmSpelling node = new RealmSpelling(environment);
        String chosen = MeshApplication.runsHere(environment, Layer.GATEWAY)
                ? earlier.stream().filter(node::livesIn).findFirst().orElse(plain)
                : node.awaitGateway(it -> it.equals(plain) || earlier.contains(it));
        boolean kept = !chosen.equals(plain);
        if (!kept) {
            LOG.info(
                    "mesh.realm is \"{}\"; nodes that ran an earlier release with the same setting may be in the realm {}, because they"
                            + " treat its quotes, special spaces or invisible characters as part of the name",
                    plain,
                    Realm.ofTag(NodeFacts.tagOf(new Realm(earlier.getFirst()))).name());
        }
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("realm-spelling", Map.of(KEPT, kept, "mesh.realm", chosen)));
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
        RealmSpelling node = new RealmSpelling(environment);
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
    private String awaitGateway(Predicate<String> isReading) {
        for (boolean first = true; ; first = false) {
            Optional<String> chosen = read(sharedFile).filter(isReading);
            if (chosen.isPresent()) {
                return chosen.get();
            }
            if (first) {
                LOG.warn(
                        "mesh.realm has typographic quotes, special spaces or invisible characters, so this service waits for the gateway to record the"
                                + " realm in {}; start the gateway with the same setting, or type the name again without them",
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
