package org.nonos.mesh.state.service.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.proof.receipt.Receipt;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.api.StateInput.ContentFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees to it that content outlives the records: keeps each held capsule's manifest beside its content, tells the core at
 * the start what lies there, and checks what the records have forgotten. All on one thread that rests most of the time.
 */
public final class ContentRecovery implements AutoCloseable {

    /** The manifest of the capsule whose file has this name without it. */
    public static final String MANIFEST = ".manifest";

    /** The file with this ending holds the capsule's attached proof. */
    static final String PROOF = ".proof";

    private static final Logger LOG = LoggerFactory.getLogger(ContentRecovery.class);
    private static final int FILES_AT_ONCE = 128;

    /** After checking a part the thread rests so many times as long as that took. */
    private static final int REST = 3;

    private final StateStorage storage;
    private final Consumer<StateInput> inbox;
    private final boolean recordsLost;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("mesh-state-keeper").daemon(true).factory());

    /** Before the core runs: it looks at what the records know. */
    public ContentRecovery(StateStorage storage, Consumer<StateInput> inbox) {
        this.storage = storage;
        this.inbox = inbox;
        this.recordsLost = storage.recordsLost();
    }

    public void start() {
        thread.execute(() -> {
            try {
                int files = list();
                boolean lost = recordsLost && files > 0;
                if (lost) {
                    LOG.warn(
                            "the state layer's records are lost; capsules whose files remain in {}: {}. Each becomes"
                                    + " available again once its manifest is known and its content checked",
                            storage.contentFolder(),
                            files);
                }
                inbox.accept(new StateInput.ContentListed(lost));
            } catch (IOException | DirectoryIteratorException | StoreException e) {
                if (!thread.isShutdown()) {
                    LOG.warn(
                            "the node cannot look for capsules whose records were lost, because {} cannot be read"
                                    + " ({}); check the disk and restart",
                            storage.contentFolder(),
                            e.getMessage());
                }
            }
        });
    }

    private int list() throws IOException {
        int files = 0;
        List<ContentFile> some = new ArrayList<>();
        try (DirectoryStream<Path> folders =
                Files.newDirectoryStream(storage.contentFolder(), StateStorage.CONTENT_FOLDERS)) {
            for (Path folder : folders) {
                try (DirectoryStream<Path> contents = Files.newDirectoryStream(folder)) {
                    for (Path file : contents) {
                        idOf(file).map(this::describe).ifPresent(some::add);
                        if (some.size() == FILES_AT_ONCE) {
                            files += some.size();
                            inbox.accept(new StateInput.ContentFound(some));
                            some.clear();
                        }
                    }
                }
            }
        }
        inbox.accept(new StateInput.ContentFound(some));
        return files + some.size();
    }

    private static Optional<Bytes32> idOf(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.length() == 2 * Bytes32.LENGTH ? Bytes32.parseHex(name).asOptional() : Optional.empty();
    }

    private ContentFile describe(Bytes32 capsuleId) {
        return new ContentFile(
                capsuleId,
                read(beside(capsuleId, MANIFEST), Manifest.MAX_BYTES),
                read(beside(capsuleId, PROOF), Receipt.MAX_BYTES),
                storage.recordsTellOf(capsuleId));
    }

    private static Optional<byte[]> read(Path file, int maxBytes) {
        try (var in = Files.newInputStream(file)) {
            return Optional.of(in.readNBytes(maxBytes));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            LOG.debug("a record beside its content cannot be read", e);
            return Optional.empty();
        }
    }

    private Path beside(Bytes32 capsuleId, String ending) {
        Path content = storage.content().fileOf(capsuleId);
        return content.resolveSibling(content.getFileName() + ending);
    }

    /** What does not get there now does so after the next start. */
    public void keep(Manifest manifest) {
        keep(beside(manifest.capsuleId(), MANIFEST), manifest.encode());
    }

    /** Does the same for an attached proof. */
    public void keep(StateEffect.KeepProof proof) {
        keep(beside(proof.capsuleId(), PROOF), proof.receipt().encode());
    }

    private void keep(Path file, byte[] record) {
        thread.execute(() -> {
            try {
                AtomicFile.write(file, record);
            } catch (UncheckedIOException e) {
                LOG.debug("a record is not kept beside its content", e);
            }
        });
    }

    public void check(Manifest manifest) {
        thread.execute(() -> {
            List<List<Bytes32>> generations = List.of();
            try {
                generations = hashes(manifest);
            } catch (IOException e) {
                LOG.warn("the content of {} cannot be read: {}", manifest.capsuleId(), DiskTrouble.sentence(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            inbox.accept(new StateInput.ContentChecked(manifest.capsuleId(), generations));
        });
    }

    /** The shard hashes of each generation; none when the file has not the capsule's length. */
    private List<List<Bytes32>> hashes(Manifest manifest) throws IOException, InterruptedException {
        Bytes32 id = manifest.capsuleId();
        ShardLayout layout = manifest.description().layout();
        List<List<Bytes32>> all = new ArrayList<>();
        if (Files.size(storage.content().fileOf(id)) != layout.length()) {
            return List.of();
        }
        for (int generation = 0; generation < layout.generations(); generation++) {
            long begun = System.nanoTime();
            Optional<byte[]> content =
                    storage.content().read(id, layout.offsetOf(generation), layout.bytesOf(generation));
            if (content.isEmpty()) {
                return List.of();
            }
            List<byte[]> chunks = layout.split(generation, content.get());
            all.add(ShardLayout.hashes(layout.shards(generation, chunks)));
            TimeUnit.NANOSECONDS.sleep(REST * (System.nanoTime() - begun));
        }
        // A fetch that was killed may have left the content in the system's cache alone.
        storage.content().sync(id);
        return List.copyOf(all);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
