package org.nonos.mesh.benchmarks.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.nonos.mesh.kit.store.SqliteStore;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.proof.ProofSystems;
import org.nonos.mesh.proof.RealmTag;
import org.nonos.mesh.proof.ReceiptKind;
import org.nonos.mesh.proof.chaumpedersen.ChaumPedersen;
import org.nonos.mesh.proof.receipt.ReceiptIssuer;
import org.nonos.mesh.proof.receipt.ReceiptLimits;
import org.nonos.mesh.proof.receipt.ReceiptVerifier;
import org.nonos.mesh.proof.triptych.RingTable;
import org.nonos.mesh.proof.triptych.Triptych;
import org.nonos.mesh.proof.triptych.TriptychLimits;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.catalogue.Catalogue;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;
import org.nonos.mesh.state.catalogue.WriteBuffer;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptProofs;

/** Writes valid manifests, receipts and holder records of forty publishers into a state layer's store, as gossip would have. */
public final class FilledStore {

    public static final String REALM = "growth-benchmark";
    static final int PUBLISHERS = 40;

    private static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);
    private static final int LIFETIME_CYCLES = 1_440;
    private static final int SPREAD_CYCLES = 600;
    private static final int PER_COMMIT = 20_000;

    private record Capsule(Manifest manifest, byte[] receipt, Holder holder) {}

    private record Publisher(IdentityKey key, ReceiptIssuer issuer) {

        synchronized Capsule publish(int number, long nowCycle) {
            long cycle = nowCycle - number / PUBLISHERS % SPREAD_CYCLES;
            Manifest manifest = Manifest.sign(
                    new CapsuleDescription(
                            key.nodeId(),
                            cycle,
                            1_000,
                            Coding.FOUR_PLUS_TWO,
                            Bytes32.ZERO,
                            List.of(ReceiptKind.PUBLISHED.wireNumber()),
                            "capsule-" + number % 997,
                            Integer.toString(number),
                            false),
                    key);
            Bytes32 id = manifest.capsuleId();
            ReceiptIssuer.Wish wish =
                    new ReceiptIssuer.Wish(ReceiptKind.PUBLISHED, id, cycle, LIFETIME_CYCLES, Bytes32.ZERO);
            return new Capsule(
                    manifest, issuer.issueNamed(wish).encode(), Holder.sign(id, cycle, cycle + LIFETIME_CYCLES, key));
        }
    }

    private FilledStore() {}

    static IdentityKey publisherKey(int number) {
        return new IdentityKey(Hashes.sha256(new byte[] {(byte) number}).toArray());
    }

    /** Returns a store with that many capsules, which is made unless the folder has it. Its receipts stay valid for fourteen hours. */
    public static Path in(Path stores, int capsules) throws IOException {
        Path filled = Files.createDirectories(stores).resolve("state-" + capsules + ".db");
        if (Files.notExists(filled)) {
            Path unfinished = Files.createTempFile(stores, "state-", ".db");
            write(unfinished, capsules);
            Files.move(unfinished, filled);
        }
        return filled;
    }

    /** Gives the store to a stopped node that has run once. */
    public static void copy(Path filled, Path dataFolder) throws IOException {
        Files.copy(filled, dataFolder.resolve("state/state.db"), StandardCopyOption.REPLACE_EXISTING);
    }

    private static void write(Path file, int capsules) {
        RealmTag realm = RealmTag.of(new Realm(REALM));
        ReceiptIssuer.Systems systems =
                new ReceiptIssuer.Systems(new ChaumPedersen(), new Triptych(new RingTable(), TriptychLimits.DEFAULTS));
        ReceiptChecker checker = new ReceiptProofs(
                new ReceiptVerifier(realm, new ProofSystems(List.of(systems.named())), ReceiptLimits.DEFAULTS),
                _ -> Optional.empty());
        List<Publisher> publishers = IntStream.range(0, PUBLISHERS)
                .mapToObj(FilledStore::publisherKey)
                .map(key -> new Publisher(
                        key,
                        new ReceiptIssuer(
                                key.deriveSecret("proof-key"),
                                realm,
                                key,
                                systems,
                                (_, _, from, _) -> OptionalInt.of(from),
                                new SecureRandom(),
                                ReceiptLimits.DEFAULTS)))
                .toList();
        long nowMillis = System.currentTimeMillis();
        long cycle = CYCLES.cycleAt(nowMillis);
        try (Store store = SqliteStore.open(file)) {
            WriteBuffer rows = new WriteBuffer(store);
            Catalogue catalogue =
                    new Catalogue(publisherKey(PUBLISHERS).nodeId(), Limits.defaults(), CYCLES, rows, checker);
            for (int done = 0; done < capsules; done += PER_COMMIT) {
                List<Capsule> batch = IntStream.range(done, Math.min(capsules, done + PER_COMMIT))
                        .parallel()
                        .mapToObj(number -> publishers.get(number % PUBLISHERS).publish(number, cycle))
                        .toList();
                for (Capsule capsule : batch) {
                    catalogue.add(new StoredManifest(capsule.manifest(), nowMillis), cycle, new ArrayList<>());
                    catalogue
                            .receipts()
                            .add(checker.reread(capsule.receipt()).asOptional().orElseThrow(), cycle);
                    catalogue.offer(capsule.holder(), cycle, new ArrayList<>());
                }
                store.commitUnsynced(rows.take());
                rows.forgetCommitted();
                System.err.println((done + batch.size()) + " of " + capsules + " capsules are stored");
            }
        }
    }
}
