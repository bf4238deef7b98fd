package org.nonos.mesh.approval;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;

class ApprovalsTest extends WithMaintainers {

    private final ReleaseStatement statement = statement("1");

    private static void assertRefused(String cause, Approvals... files) {
        assertThatThrownBy(() -> Approvals.merge(List.of(files)))
                .isInstanceOf(ApprovalRefusal.class)
                .hasMessageContaining(cause);
    }

    @Test
    void oneMemberNeverCountsTwice() {
        assertRefused("counts once", signed(FIRST, statement, 3), signed(FIRST, statement, 3));
        assertRefused("different requests", signed(FIRST, statement, 3), signed(FIRST, statement("1"), 3));
        assertThatThrownBy(() -> signed(FIRST, statement, 5)).hasMessageContaining("not a member");
    }

    @Test
    void everyFieldIsSigned() {
        List<PublicBytes> signatures = signed(FIRST, statement, 0, 1).signatures();
        long at = statement.requestedAtMillis();
        ReleaseContent content = statement.content();
        Bytes32 root = content.shardRoot();
        Stream.concat(
                        Stream.of(
                                new ReleaseStatement(Bytes32.ZERO, STABLE, at, at + DAY, content),
                                new ReleaseStatement(ZONE, new Label("canary"), at, at + DAY, content),
                                new ReleaseStatement(ZONE, STABLE, at + 1, at + DAY, content),
                                new ReleaseStatement(ZONE, STABLE, at, at + DAY + 1, content)),
                        Stream.of(
                                        new ReleaseContent(2, 4, root, "shop", "1"),
                                        new ReleaseContent(1, 6, root, "shop", "1"),
                                        new ReleaseContent(1, 4, ZONE, "shop", "1"),
                                        new ReleaseContent(1, 4, root, "install.sh", "1"),
                                        new ReleaseContent(1, 4, root, "shop", "9"))
                                .map(it -> new ReleaseStatement(ZONE, STABLE, at, at + DAY, it)))
                .forEach(it -> assertRefused("a signature is not", new Approvals(FIRST, it, signatures)));
        assertRefused(
                "a signature is not",
                new Approvals(PolicyChain.create(1, FIRST.newest().members()), statement, signatures));
    }

    @Test
    void filesDifferOnlyInSignaturesThatShareNothing() {
        byte[] one = signed(FIRST, statement, 0).encode();
        assertThat(signed(FIRST, statement, 4).encode())
                .hasSameSizeAs(one)
                .startsWith(Arrays.copyOf(one, one.length - 768));

        // Even a broken random source must not link two releases.
        List<String> parts = Stream.of(statement, statement("1"))
                .map(it -> new Approvals(FIRST, it, List.of()).signedBy(KEYS.getFirst(), () -> 0))
                .flatMap(it -> Stream.of(HexFormat.of()
                        .formatHex(it.signatures().getFirst().toArray())
                        .split("(?<=\\G.{32})")))
                .toList();
        assertThat(parts).hasSize(96).doesNotHaveDuplicates();
    }

    @Test
    void theMergedFileHidesOrderAndSurplus() {
        List<Approvals> files = IntStream.range(0, 5)
                .mapToObj(it -> signed(FIRST, statement, it))
                .toList();
        assertThat(Approvals.merge(files)).isEqualTo(Approvals.merge(files.reversed()));
        assertThat(Approvals.merge(files).signatures()).hasSize(2);
    }

    @Test
    void aPublisherCannotMarkEachMembersRequest() {
        PolicyChain one = changed(FIRST, publicKeys(0, 1, 2), 0, 1);
        PolicyChain marked = changed(FIRST, publicKeys(0, 1, 2), 1, 2);
        assertThat(marked.ids()).isEqualTo(one.ids());
        assertRefused(
                "a signature is not",
                new Approvals(one, statement, signed(marked, statement, 0, 1).signatures()));
    }

    @Test
    void aChangeNeedsBothThresholds() {
        assertThatThrownBy(() -> changed(FIRST, publicKeys(5, 6, 7), 0, 5, 6))
                .hasMessageContaining("5 old members must approve, but 1 did");
        assertThatThrownBy(() -> changed(FIRST, publicKeys(5, 6, 7), 0, 1, 5))
                .hasMessageContaining("3 new members must approve, but 1 did");
    }

    @Test
    void aRequestFromTheFutureIsRefused() {
        statement.requireTimely(nowMillis - 60_000);
        assertThatThrownBy(() -> statement.requireTimely(nowMillis - DAY)).hasMessageContaining("future");
    }

    @Test
    void theLongestChainFitsACompanion() {
        PolicyChain.Change change =
                changed(FIRST, publicKeys(0, 1, 2, 3, 5), 0, 1).changes().getFirst();
        PolicyChain longest = new PolicyChain(FIRST.first(), Collections.nCopies(29, change));
        assertThat(PolicyChain.decode(longest.encode()).isOk()).isTrue();
        assertThat(PolicyChain.decode(new PolicyChain(FIRST.first(), Collections.nCopies(30, change)).encode())
                        .refusalCode())
                .isEqualTo("chain-too-long");
        assertThat(Companion.seal(
                                new Approvals(
                                        longest,
                                        statement,
                                        Collections.nCopies(Policy.MAX_MEMBERS, PublicBytes.of(new byte[960]))),
                                ADDRESS)
                        .length)
                .isLessThan(Companion.MAX_BYTES);
    }

    @Test
    void aFileSurvivesMailAndNamesItsDamage() {
        String text = Armor.POLICY.wrap(FIRST.encode());
        assertThat(Armor.POLICY
                        .unwrap("Here it is:\n> " + text.replace("\n", "\r\n> "))
                        .then(PolicyChain::decode)
                        .asOptional())
                .contains(FIRST);
        assertThat(Armor.POLICY.unwrap(text.replaceFirst("\n.{64}", "")).refusalCode())
                .isEqualTo("damaged");
        assertThat(Armor.POLICY.unwrap(text + text).refusalCode()).isEqualTo("several-files");
        assertThat(Armor.APPROVAL.unwrap(text).refusalCode()).isEqualTo("other-kind");
    }

    @Test
    @Tag("slow")
    void aSealedKeyOpensOnlyWithItsPassphrase() {
        byte[] sealed = KEYS.get(1).encodeSealed("caf\u00e9", random);
        assertThat(ApproverKey.decode(sealed, () -> "cafe\u0301").asOptional().map(ApproverKey::publicKey))
                .contains(KEYS.get(1).publicKey());
        assertThat(ApproverKey.decode(sealed, () -> "cafe").refusalCode()).isEqualTo("wrong-passphrase");
    }

    @Test
    void aPolicyMustBeTheOnlyRequirement() {
        String name = FIRST.newest().name();
        assertThat(PolicyName.of(List.of(name, name.toUpperCase(Locale.ROOT))))
                .contains(new PolicyName(FIRST.newest().id()));
        for (String typed :
                List.of(name + ",sp1:" + ZONE.hex(), name + ",approved:" + ZONE.hex(), name + ",", "approved:")) {
            assertThat(PolicyName.among(List.of(typed)).isOk()).as(typed).isFalse();
        }
    }
}
