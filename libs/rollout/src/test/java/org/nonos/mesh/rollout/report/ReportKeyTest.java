package org.nonos.mesh.rollout.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Hashes;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneVersion;

class ReportKeyTest {
    private static final ZoneAddress ADDRESS = new ZoneAddress(new byte[ZoneAddress.BYTES]);
    private static final ReportKey KEY = new ReportKey(ADDRESS, new Label("stable"));
    private static final IdentityKey ALICE =
            new IdentityKey(Hashes.domain("alice").toArray());
    private static final IdentityKey BOB = new IdentityKey(Hashes.domain("bob").toArray());

    private static FollowerReport report(String text) {
        return new FollowerReport(
                text,
                text,
                FollowerReport.State.FAILED,
                Optional.of(Hashes.sha256()),
                Optional.empty(),
                text,
                new ZoneVersion(2, 3),
                text);
    }

    private static SealedReport seal(String text, Signer node) {
        return KEY.seal(report(text), node, "follow", 1, 2, new Random(1));
    }

    private static byte[] bytes(SealedReport report) {
        ByteWriter out = new ByteWriter();
        report.write(out);
        return out.toArray();
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "é", "x😀", "\u001b[2J", "\ud800"})
    void anyTextFitsTheOneSizeAndArrivesWithoutControlCharacters(String piece) {
        SealedReport sealed = seal(piece.repeat(500), ALICE);
        ReportKey.Opened opened = KEY.open(sealed).orElseThrow();

        assertThat(bytes(sealed)).hasSize(1_044);
        assertThat(opened.node()).isEqualTo(ALICE.nodeId());
        assertThat(opened.report()).isEqualTo(report(piece.repeat(500)));
        assertThat(opened.report().reason()).isNotEmpty().doesNotContainPattern("\\p{C}");
    }

    @Test
    void theZonesIdAndOtherLabelsShowNothing() {
        SealedReport sealed = seal("web-1", ALICE);
        ReportKey guessed =
                new ReportKey(new ZoneAddress(ADDRESS.id(), Hashes.sha256().toArray()), new Label("stable"));

        assertThat(new String(bytes(sealed), ISO_8859_1))
                .doesNotContain("web-1", "stable", new String(ALICE.nodeId().toArray(), ISO_8859_1));
        assertThat(guessed.open(sealed)).isEmpty();
        assertThat(new ReportKey(ADDRESS, new Label("canary")).open(sealed)).isEmpty();
    }

    @Test
    void aStoreNeedsTheSignaturesOfBothTheLinkAndTheSlot() {
        SealedReport.Header header = new SealedReport.Header(
                new ReportTopic(ADDRESS.id(), ALICE.nodeId().key()),
                BOB.nodeId().key(),
                1,
                2);
        byte[] content = seal("", ALICE).sealed();
        byte[] byLink = ALICE.sign(SignatureDomain.REPORT_ENVELOPE, header.followedBy(content));
        byte[] bySlot = BOB.sign(SignatureDomain.REPORT_ENVELOPE, header.followedBy(content));

        assertThat(new SealedReport(header, content, byLink, bySlot).verifies()).isTrue();
        assertThat(new SealedReport(header, content, byLink, byLink).verifies()).isFalse();
        assertThat(new SealedReport(header, content, bySlot, bySlot).verifies()).isFalse();
        assertThat(new SealedReport(
                                new SealedReport.Header(header.topic(), header.slot(), 2, 2), content, byLink, bySlot)
                        .verifies())
                .isFalse();
    }

    @Test
    void oneFollowerCannotSpeakForAnother() {
        SealedReport forged = seal("web-1", new Signer() {
            @Override
            public NodeId nodeId() {
                return ALICE.nodeId();
            }

            @Override
            public byte[] sign(SignatureDomain domain, byte[] message) {
                return BOB.sign(domain, message);
            }
        });

        assertThat(KEY.open(forged)).isEmpty();
        assertThat(forged.header().slot())
                .isNotEqualTo(seal("web-1", ALICE).header().slot());
    }

    @Test
    void allDetailsFitBesideTheLongestTexts() {
        FollowerDetails details = new FollowerDetails(
                true,
                true,
                0xffff_ffffL,
                2,
                255,
                List.of(3L, 4L, 5L, 6L),
                Optional.of(new FollowerDetails.Approvals(7, true, 8, Long.MAX_VALUE)));

        SealedReport sealed = KEY.seal(report("x".repeat(500)).with(details), ALICE, "follow", 1, 2, new Random(1));

        assertThat(bytes(sealed)).hasSize(1_044);
        assertThat(KEY.open(sealed).orElseThrow().report().details()).isEqualTo(details);
    }
}
