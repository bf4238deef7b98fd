package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.zone.TestZone.ADDRESS;
import static org.nonos.mesh.zone.TestZone.DAY;
import static org.nonos.mesh.zone.TestZone.KEY;
import static org.nonos.mesh.zone.TestZone.NOW;
import static org.nonos.mesh.zone.TestZone.REALM;
import static org.nonos.mesh.zone.TestZone.ROOT;
import static org.nonos.mesh.zone.TestZone.TERMS;
import static org.nonos.mesh.zone.TestZone.assertRefused;
import static org.nonos.mesh.zone.TestZone.ok;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

class ZoneHeadTest {

    private static final ZoneHead FIRST = TestZone.publish(KEY, null, "planted-marker", NOW);
    private static final int SIGNATURE_OFFSET = ZoneHead.BYTES - HybridKey.SIGNATURE_BYTES;

    private final Random random = new Random(1);

    private Decoded<ZoneHead> signedBody(long revision, long signedAtMillis, long lifetimeMillis, boolean withdrawn) {
        SealedContent content = new SealedContent(List.of(Bytes32.ZERO), new byte[32], SealedContent.NONE.ciphertext());
        return KEY.sign(
                new HeadBody(REALM.tag(), revision, signedAtMillis, lifetimeMillis, withdrawn, 0, List.of(), content),
                random);
    }

    @Test
    void withoutTheAddressAHeadIsVerifiedButNotRead() {
        ZoneHead head = ok(ZoneHead.decode(FIRST.encode()));
        assertThat(head.zone()).isEqualTo(ok(ZoneId.decode(ADDRESS.id().toArray())));
        assertThat(head.expiresAtMillis()).isEqualTo(NOW + 7 * DAY);
        assertThat(head.mirrors()).isEqualTo(TERMS.mirrors());
        assertThat(head.copies()).isEqualTo(5);
        assertThat(new String(head.encode(), UTF_8)).doesNotContain("marker");
        assertRefused(head.open(new ZoneAddress(head.zone(), new byte[16])), "wrong-key");
        assertThat(ok(head.open(ADDRESS))).isEqualTo(TestZone.content("planted-marker"));
    }

    /** One half is replaced by a well-formed signature of the same key over another message. */
    @ParameterizedTest
    @CsvSource({"0, 0, ''", "0, 64, bad-signature", "64, 3309, bad-signature"})
    void eitherSignatureAloneFails(int from, int length, String code) {
        byte[] head = FIRST.encode();
        System.arraycopy(
                TestZone.publish(KEY, FIRST, "other", NOW).encode(),
                SIGNATURE_OFFSET + from,
                head,
                SIGNATURE_OFFSET + from,
                length);
        assertRefused(ZoneHead.decode(head), code);

        HybridKey root = new HybridKey(TestZone.noise(32, 1));
        HybridKey working = new HybridKey(TestZone.noise(32, 2));
        KeyCertificate certificate = KeyCertificate.issue(root, 2, working.publicKey(), random);
        System.arraycopy(
                KeyCertificate.issue(root, 1, working.publicKey(), random).signature(),
                from,
                certificate.signature(),
                from,
                length);
        assertRefused(ZoneHead.sign(certificate, FIRST.body(), working, random), code);
    }

    /** Closely at the end, where ML-DSA's hints are used as array indexes. */
    @Test
    void noByteCanBeChanged() {
        for (int at = 0; at < ZoneHead.BYTES; at += at < ZoneHead.BYTES - 61 ? 397 : 1) {
            byte[] head = FIRST.encode();
            head[at] ^= (byte) 0x80;
            assertThat(ZoneHead.decode(head).isOk()).as("byte %d", at).isFalse();
        }
        assertRefused(ZoneHead.decode(Arrays.copyOf(FIRST.encode(), ZoneHead.BYTES + 1)), "trailing-bytes");
        assertRefused(ZoneHead.decode(new byte[] {2}), "unknown-version");
    }

    @Test
    void aReaderCannotPassOffItsOwnHead() {
        WorkingKey readers = RootKey.generate(random).newWorkingKey(1, random);
        assertRefused(ok(readers.sign(FIRST.body(), random)).open(ADDRESS), "other-zone");
    }

    @Test
    void signedFieldsAreStillChecked() {
        assertThat(signedBody(1, NOW, 90 * DAY, false).isOk()).isTrue();
        assertRefused(signedBody(1, NOW, 90 * DAY + 1, false), "bad-head");
        assertRefused(signedBody(0, NOW, DAY, false), "bad-head");
        assertRefused(signedBody(1, Long.MAX_VALUE, DAY, false), "bad-head");
        assertRefused(signedBody(1, NOW, DAY, true), "bad-head");
    }

    @Test
    void aRenewalFromABackupDoesNotOverrideNewerContent() {
        ZoneHead second = TestZone.publish(KEY, FIRST, "second", NOW + 1);
        ZoneHead renewed = ok(ok(WorkingKey.decode(KEY.encodeSecret())).renew(FIRST, TERMS, NOW + 6 * DAY, random));
        assertThat(renewed).isGreaterThan(FIRST).isLessThan(second);
        assertThat(renewed.expiresAtMillis()).isEqualTo(NOW + 13 * DAY);
        assertThat(ok(renewed.open(ADDRESS))).isEqualTo(ok(FIRST.open(ADDRESS)));
        assertThat(ok(KEY.renew(FIRST, TERMS, NOW - DAY, random))).isGreaterThan(FIRST);
    }

    @Test
    void anOfflineRootBeatsTheHighestRevisionOfAThief() {
        ZoneHead stolen = ok(signedBody(ZoneVersion.MAX_NUMBER, NOW + DAY, DAY, false));
        assertRefused(KEY.withdraw(stolen, NOW, random), "last-revision");

        WorkingKey next = ok(RootKey.decode(ROOT.encodeSecret())).newWorkingKey(2, random);
        assertRefused(next.renew(stolen, TERMS, NOW, random), "earlier-epoch");
        ZoneHead recovered = TestZone.publish(next, stolen, "mine", NOW);
        assertThat(recovered).isGreaterThan(stolen);
        assertThat(recovered.version()).hasToString("2.1");
        assertThat(ok(recovered.open(ADDRESS))).isEqualTo(TestZone.content("mine"));
        assertRefused(KEY.renew(recovered, TERMS, NOW, random), "superseded-key");
        assertRefused(ROOT.newWorkingKey(2, random).withdraw(recovered, NOW, random), "superseded-key");
    }

    @Test
    void aWithdrawalDropsThePacksAndOutlastsEarlierHeads() {
        ZoneHead shared = ok(signedBody(1, NOW, 90 * DAY, false));
        ZoneHead withdrawal = ok(KEY.withdraw(shared, NOW + 1, random));
        assertThat(withdrawal.packs()).isEmpty();
        assertThat(withdrawal.expiresAtMillis()).isGreaterThan(shared.expiresAtMillis());
        assertRefused(withdrawal.open(ADDRESS), "withdrawn");
        assertRefused(KEY.renew(withdrawal, TERMS, NOW, random), "withdrawn");
        assertThat(TestZone.publish(KEY, withdrawal, "again", NOW)).isGreaterThan(withdrawal);
    }

    @Test
    void everyFieldFitsAtItsLimit() {
        List<NodeId> nodes = IntStream.range(0, 64).mapToObj(TestZone::node).toList();
        Optional<Snapshot> files = Optional.of(
                new Snapshot(nodes.stream().map(NodeId::key).toList(), new byte[32], new Extent(0, 0, 9, 5, 9, 0)));
        Optional<ServiceAddress> service = Optional.of(ServiceAddress.of(Bytes32.ZERO));
        HeadSettings settings = new HeadSettings(REALM, 90 * DAY, 16, nodes.subList(0, 8));
        Map<Label, LabelTarget> labels = new HashMap<>();
        IntStream.range(100, 164)
                .forEach(i -> labels.put(new Label("label-" + i), new LabelTarget.Capsule(Bytes32.ZERO)));
        ZoneContent full = new ZoneContent(files, service, labels);
        assertThat(ok(ok(KEY.publish(Optional.empty(), full, settings, NOW, random))
                        .open(ADDRESS)))
                .isEqualTo(full);

        labels.put(new Label("label-1000"), labels.remove(new Label("label-100")));
        assertRefused(KEY.publish(Optional.empty(), TestZone.labels(labels), settings, NOW, random), "too-many-labels");
    }

    @Test
    void damagedAndConfusedKeysAreRefused() {
        byte[] root = ROOT.encodeSecret();
        root[10] ^= 1;
        assertRefused(RootKey.decode(root), "damaged-key");
        assertRefused(RootKey.decode(KEY.encodeSecret()), "not-a-key");
        assertRefused(
                WorkingKey.decode(new WorkingKey(new byte[32], ADDRESS, FIRST.certificate()).encodeSecret()),
                "damaged-key");
    }
}
