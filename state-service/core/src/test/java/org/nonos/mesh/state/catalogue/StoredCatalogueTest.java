package org.nonos.mesh.state.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.capsule.CapsuleDescription;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Rows;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.time.ProofCycles;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.simulation.SimulatedDisk;
import org.nonos.mesh.state.FakeReceipts;
import org.nonos.mesh.state.api.CapsulePage;
import org.nonos.mesh.state.api.CapsuleQuery;
import org.nonos.mesh.state.api.Limits;
import org.nonos.mesh.state.api.LimitsBuilder;
import org.nonos.mesh.state.api.RecordRoom;
import org.nonos.mesh.state.catalogue.Tables.StoredManifest;

/** The catalogue's records lie in the store, so that neither a start nor a list reads all of them. */
class StoredCatalogueTest {

    private static final ProofCycles CYCLES = ProofCycles.ofSeconds(60);
    private static final long NOW = 100_000;
    private static final IdentityKey SELF = key(0);
    private static final IdentityKey ANNA = key(1);
    private static final IdentityKey STRANGER = key(2);

    private final SimulatedDisk disk = new SimulatedDisk(0);
    private Limits limits = new LimitsBuilder().build();
    private int rowsRead;
    private WriteBuffer rows;
    private Catalogue catalogue;

    private static IdentityKey key(int number) {
        return new IdentityKey(Hashes.sha256(new byte[] {(byte) number}).toArray());
    }

    @BeforeEach
    void start() {
        rows = new WriteBuffer(new Rows() {
            @Override
            public Optional<byte[]> get(String table, byte[] key) {
                rowsRead++;
                return disk.get(table, key);
            }

            @Override
            public List<Write> after(String table, byte[] afterKey, int limit) {
                List<Write> page = disk.after(table, afterKey, limit);
                rowsRead += page.size();
                return page;
            }
        });
        catalogue = new Catalogue(SELF.nodeId(), limits, CYCLES, rows, new FakeReceipts());
    }

    private void restart() {
        disk.write(rows.take());
        rowsRead = 0;
        start();
    }

    private static Manifest manifest(IdentityKey publisher, String name, String version, long cycle) {
        return Manifest.sign(
                new CapsuleDescription(
                        publisher.nodeId(),
                        cycle,
                        1,
                        Coding.FOUR_PLUS_TWO,
                        Bytes32.ZERO,
                        List.of(),
                        name,
                        version,
                        false),
                publisher);
    }

    private Outcome add(Manifest manifest, long arrivalMillis) {
        return catalogue.add(
                new StoredManifest(manifest, CYCLES.startMillis(NOW) + arrivalMillis), NOW, new ArrayList<>());
    }

    private void addMany(IdentityKey publisher, String name, int count) {
        IntStream.range(0, count)
                .forEach(number -> add(manifest(publisher, name, Integer.toString(number), NOW - count + number), 0));
    }

    private CapsulePage newest(
            Optional<IdentityKey> publisher, Optional<String> name, boolean held, String cursor, int limit) {
        return new CapsuleLists(catalogue)
                .page(
                        new CapsuleQuery(false, true, publisher.map(IdentityKey::nodeId), name, held, cursor, limit),
                        NOW);
    }

    private static List<String> versions(CapsulePage page) {
        return page.items().stream()
                .map(info -> info.manifest().description().version())
                .toList();
    }

    @Test
    void neitherAStartNorAPublishersNewestCapsuleReadsEveryRecord() {
        addMany(STRANGER, "app", 2_000);
        addMany(ANNA, "app", 3);
        Bytes32 root = catalogue.roots(NOW).manifests();

        restart();
        catalogue.expire(NOW, new ArrayList<>());

        assertThat(catalogue.roots(NOW).manifests()).isEqualTo(root);
        assertThat(rowsRead).as("the tree's pages and a few counts").isLessThan(300);
        rowsRead = 0;
        assertThat(versions(newest(Optional.of(ANNA), Optional.of("app"), false, "", 1)))
                .containsExactly("2");
        assertThat(versions(newest(Optional.of(STRANGER), Optional.empty(), false, "", 1)))
                .containsExactly("1999");
        assertThat(rowsRead).isLessThan(20);
    }

    @Test
    void publicationsOfOneCycleKeepTheirOrderAndAFutureCycleGainsNothing() {
        add(manifest(STRANGER, "app", "future", Long.MAX_VALUE), 1);
        IntStream.rangeClosed(2, 9).forEach(number -> add(manifest(ANNA, "app", "v" + number, NOW), number));
        add(manifest(ANNA, "app", "late", NOW - 1), 50);
        add(manifest(ANNA, "apps", "other", NOW), 60);

        CapsulePage first = newest(Optional.empty(), Optional.of("app"), false, "", 5);
        CapsulePage second = newest(Optional.empty(), Optional.of("app"), false, first.nextCursor(), 5);

        assertThat(versions(first)).containsExactly("v9", "v8", "v7", "v6", "v5");
        assertThat(versions(second)).containsExactly("v4", "v3", "v2", "future", "late");
        assertThat(second.nextCursor()).isEmpty();
    }

    @Test
    void privateManifestsAndHeldCapsulesAreListedInTheirPlaces() {
        Manifest held = manifest(ANNA, "app", "held", NOW);
        add(manifest(ANNA, "app", "old", NOW), 1);
        catalogue
                .privateRecords()
                .add(
                        new StoredManifest(manifest(ANNA, "app", "read", NOW), CYCLES.startMillis(NOW) + 2),
                        new ArrayList<>());
        add(held, 3);
        catalogue.hold(held.capsuleId(), NOW, new ArrayList<>());

        assertThat(versions(newest(Optional.of(ANNA), Optional.empty(), false, "", 9)))
                .containsExactly("held", "read", "old");
        assertThat(versions(newest(Optional.empty(), Optional.empty(), true, "", 9)))
                .containsExactly("held");
    }

    @Test
    void aLoweredLimitIsReachedInBoundedStepsAndLeavesNoRowsBehind() {
        addMany(STRANGER, "app", 1_200);
        limits = new LimitsBuilder().maxManifests(10).build();
        restart();

        catalogue.expire(NOW, new ArrayList<>());
        assertThat(catalogue.manifests().size()).isStrictlyBetween(10, 1_200);
        assertThat(rowsRead).as("rows for 512 evictions in one transaction").isLessThan(20 * 512);
        while (catalogue.hasMoreToExpire()) {
            catalogue.expire(NOW, new ArrayList<>());
        }
        assertThat(versions(newest(Optional.empty(), Optional.empty(), false, "", 50)))
                .hasSize(10)
                .startsWith("1199")
                .endsWith("1190");

        catalogue.expire(NOW + 31 * 1_440, new ArrayList<>());
        restart();
        assertThat(disk.rows()).extracting(Write::table).containsExactly("commits");
    }

    @Test
    void whenTheRecordsHaveUsedTheirShareOfTheDiskOnlyEstablishedNodesAddMore() {
        catalogue.established().scored(ANNA.nodeId(), 0.01);
        catalogue.established().room(RecordRoom.ESTABLISHED);
        Manifest known = manifest(ANNA, "app", "1", NOW);

        assertThat(add(known, 0)).isEqualTo(Outcome.NEW);
        assertThat(add(manifest(STRANGER, "app", "1", NOW), 0)).isEqualTo(Outcome.GIVES_WAY);
        assertThat(offer(known, STRANGER, NOW + 9)).isEqualTo(Outcome.GIVES_WAY);
        assertThat(offer(known, ANNA, NOW + 9)).isEqualTo(Outcome.NEW);

        catalogue.established().room(RecordRoom.OWN);
        assertThat(add(manifest(ANNA, "app", "2", NOW), 0)).isEqualTo(Outcome.GIVES_WAY);
        assertThat(offer(known, ANNA, NOW + 10)).as("a renewal takes no room").isEqualTo(Outcome.NEW);
        assertThat(add(manifest(SELF, "app", "1", NOW), 0)).isEqualTo(Outcome.NEW);
    }

    @Test
    void aFloodOfKeysEvictsNoManifestOfATrustedPublisherWhereNoAddressIsVerified() {
        limits = new LimitsBuilder().maxManifests(10).build();
        restart();
        catalogue.established().scored(ANNA.nodeId(), 0.01);
        addMany(ANNA, "app", 6);
        addMany(SELF, "app", 2);

        IntStream.range(10, 40).forEach(number -> add(manifest(key(number), "app", "1", NOW), 0));

        assertThat(catalogue.manifests().countOf(ANNA.nodeId())).isEqualTo(6);
        assertThat(catalogue.manifests().countOf(SELF.nodeId())).isEqualTo(2);
        assertThat(catalogue.manifests().tree().size()).isEqualTo(10);
    }

    private Outcome offer(Manifest manifest, IdentityKey holder, long untilCycle) {
        return catalogue.offer(Holder.sign(manifest.capsuleId(), NOW, untilCycle, holder), NOW, new ArrayList<>());
    }

    @Test
    void longOffersOfStrangersDoNotPushAPublishersOfferOutOfAFullTable() {
        limits = new LimitsBuilder().maxHolders(3).build();
        restart();
        catalogue.established().scored(ANNA.nodeId(), 0.01);
        Manifest manifest = manifest(ANNA, "app", "1", NOW);
        add(manifest, 0);
        offer(manifest, ANNA, NOW + 1);

        IntStream.range(10, 30).forEach(number -> offer(manifest, key(number), NOW + number));

        assertThat(catalogue.holders().offering(manifest.capsuleId(), NOW))
                .hasSize(3)
                .contains(ANNA.nodeId());
    }

    @Test
    void aManifestWhoseRowIsLostCanComeBack() {
        Manifest manifest = manifest(ANNA, "app", "1", NOW);
        add(manifest, 0);
        restart();
        disk.write(List.of(
                Write.delete(CatalogueTables.MANIFESTS, manifest.capsuleId().toArray())));

        assertThat(catalogue.manifests().get(manifest.capsuleId())).isNull();
        assertThat(add(manifest, 0)).isEqualTo(Outcome.NEW);
        restart();
        assertThat(catalogue.manifests().size()).isOne();
    }
}
