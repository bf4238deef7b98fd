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
import java.util.stream.Stream;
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
    private static final int CROWDS_PER_COMMIT = 500;
    private static final int RECEIPTS_PER_CROWD = 4;

    private record Capsule(Manifest manifest, byte[] receipt, Holder holder) {}

    private record Publisher(IdentityKey key, ReceiptIssuer issuer) {

        synchronized byte[] attest(ReceiptKind kind, Bytes32 id, long cycle) {
            return issuer.issueNamed(new ReceiptIssuer.Wish(kind, id, cycle, LIFETIME_CYCLES, Bytes32.ZERO))
                    .encode();
        }

        Capsule publish(int number, long nowCycle) {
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
            return new Capsule(
                    manifest,
                    attest(ReceiptKind.PUBLISHED, id, cycle),
                    Holder.sign(id, cycle, cycle + LIFETIME_CYCLES, key));
        }
    }

    /** These are the further records of a capsule that many nodes hold. */
    private record Crowd(List<Holder> holders, List<byte[]> receipts) {}

    private final List<Publisher> publishers;
    private final ReceiptChecker checker;
    private final long nowMillis = System.currentTimeMillis();
    private final long cycle = CYCLES.cycleAt(nowMillis);

    private FilledStore() {
        RealmTag realm = RealmTag.of(new Realm(REALM));
        ReceiptIssuer.Systems systems =
                new ReceiptIssuer.Systems(new ChaumPedersen(), new Triptych(new RingTable(), TriptychLimits.DEFAULTS));
        checker = new ReceiptProofs(
                new ReceiptVerifier(realm, new ProofSystems(List.of(systems.named())), ReceiptLimits.DEFAULTS),
                _ -> Optional.empty());
        publishers = IntStream.range(0, PUBLISHERS)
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
    }

    static IdentityKey publisherKey(int number) {
        return new IdentityKey(Hashes.sha256(new byte[] {(byte) number}).toArray());
    }

    /** Returns a store with that many capsules, which is made unless the folder has it. Its receipts stay valid for fourteen hours. */
    public static Path in(Path stores, int capsules) throws IOException {
        Path filled = Files.createDirectories(stores).resolve("state-" + capsules + ".db");
        if (Files.notExists(filled)) {
            Path unfinished = Files.createTempFile(stores, "state-", ".db");
            new FilledStore().write(unfinished, capsules);
            Files.move(unfinished, filled);
        }
        return filled;
    }

    /** Returns a store with that many capsules, in which the holder records and the receipts that no manifest requires are at their default limits. */
    public static Path crowdedIn(Path stores, int capsules) throws IOException {
        Path crowded = stores.resolve("crowded-" + capsules + ".db");
        if (Files.notExists(crowded)) {
            Path unfinished = Files.copy(
                    in(stores, capsules), stores.resolve("crowded.tmp"), StandardCopyOption.REPLACE_EXISTING);
            new FilledStore().crowd(unfinished, capsules);
            Files.move(unfinished, crowded);
        }
        return crowded;
    }

    /** Gives the store to a stopped node that has run once. */
    public static void copy(Path filled, Path dataFolder) throws IOException {
        Files.copy(filled, dataFolder.resolve("state/state.db"), StandardCopyOption.REPLACE_EXISTING);
    }

    private Catalogue catalogueOn(WriteBuffer rows) {
        return new Catalogue(publisherKey(PUBLISHERS).nodeId(), Limits.defaults(), CYCLES, rows, checker);
    }

    private void add(Catalogue catalogue, byte[] receipt) {
        catalogue.receipts().add(checker.reread(receipt).asOptional().orElseThrow(), cycle);
    }

    private void crowd(Path file, int capsules) {
        Limits limits = Limits.defaults();
        int crowds =
                Math.min(capsules, Math.ceilDiv(limits.maxHolders() - capsules, limits.maxHoldersPerCapsule() - 1));
        try (Store store = SqliteStore.open(file)) {
            WriteBuffer rows = new WriteBuffer(store);
            Catalogue catalogue = catalogueOn(rows);
            List<Manifest> manifests = Stream.iterate(
                            catalogue.manifests().next(Bytes32.ZERO).orElseThrow(),
                            last -> catalogue.manifests().next(last.capsuleId()).orElseThrow())
                    .limit(crowds)
                    .toList();
            for (int done = 0; done < crowds; done += CROWDS_PER_COMMIT) {
                int receipts = catalogue.receipts().isFull() ? 0 : RECEIPTS_PER_CROWD;
                for (Crowd crowd : manifests.subList(done, Math.min(crowds, done + CROWDS_PER_COMMIT)).parallelStream()
                        .map(manifest -> crowdOf(manifest, limits.maxHoldersPerCapsule() - 1, receipts))
                        .toList()) {
                    crowd.holders().forEach(holder -> catalogue.offer(holder, cycle, new ArrayList<>()));
                    crowd.receipts().forEach(receipt -> add(catalogue, receipt));
                }
                store.commitUnsynced(rows.take());
                rows.forgetCommitted();
                System.err.println(done + " of " + crowds + " capsules have got further holders");
            }
        }
    }

    private Crowd crowdOf(Manifest manifest, int holders, int receipts) {
        Bytes32 id = manifest.capsuleId();
        List<Publisher> others = publishers.stream()
                .filter(it -> !it.key().nodeId().equals(manifest.description().publisher()))
                .toList();
        return new Crowd(
                others.stream()
                        .limit(holders)
                        .map(it -> Holder.sign(id, cycle, cycle + LIFETIME_CYCLES, it.key()))
                        .toList(),
                others.stream()
                        .limit(receipts)
                        .map(it -> it.attest(ReceiptKind.SEEDED, id, cycle))
                        .toList());
    }

    private void write(Path file, int capsules) {
        try (Store store = SqliteStore.open(file)) {
            WriteBuffer rows = new WriteBuffer(store);
            Catalogue catalogue = catalogueOn(rows);
            for (int done = 0; done < capsules; done += PER_COMMIT) {
                List<Capsule> batch = IntStream.range(done, Math.min(capsules, done + PER_COMMIT))
                        .parallel()
                        .mapToObj(number -> publishers.get(number % PUBLISHERS).publish(number, cycle))
                        .toList();
                for (Capsule capsule : batch) {
                    catalogue.add(new StoredManifest(capsule.manifest(), nowMillis), cycle, new ArrayList<>());
                    add(catalogue, capsule.receipt());
                    catalogue.offer(capsule.holder(), cycle, new ArrayList<>());
                }
                store.commitUnsynced(rows.take());
                rows.forgetCommitted();
                System.err.println((done + batch.size()) + " of " + capsules + " capsules are stored");
            }
        }
    }
}
