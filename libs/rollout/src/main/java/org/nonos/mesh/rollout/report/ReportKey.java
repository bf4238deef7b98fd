package org.nonos.mesh.rollout.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.SignatureDomain;
import org.nonos.mesh.protocol.identity.Signatures;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneCipher;

/** Seals and opens the reports about one label. Every holder of the zone's link derives the same key; docs/spec/reports.md has the format. */
public final class ReportKey {
    private static final int BODY_BYTES = SealedReport.CONTENT_BYTES - Signatures.SIGNATURE_BYTES;

    /** A report that {@code node} has signed. */
    public record Opened(SealedReport.Header header, NodeId node, FollowerReport report) {}

    private final byte[] secret;
    private final IdentityKey topicKey;
    private final ReportTopic topic;

    public ReportKey(ZoneAddress address, Label label) {
        this.secret = ZoneCipher.derive(
                "report-secret", address.toArray(), label.text().getBytes(UTF_8));
        this.topicKey = new IdentityKey(ZoneCipher.derive("report-topic", secret));
        this.topic = new ReportTopic(address.id(), topicKey.nodeId().key());
    }

    public ReportTopic topic() {
        return topic;
    }

    /** @param follow tells the follows of one node apart; the same text always gives that node the same slot */
    public SealedReport seal(
            FollowerReport report,
            Signer node,
            String follow,
            long atMillis,
            long untilMillis,
            RandomGenerator random) {
        IdentityKey slot = slotKey(node, follow);
        SealedReport.Header header =
                new SealedReport.Header(topic, slot.nodeId().key(), atMillis, untilMillis);
        ByteWriter content = new ByteWriter().bytes32(node.nodeId().key());
        report.write(content);
        content.bytes(new byte[BODY_BYTES - content.size()]);
        content.bytes(node.sign(SignatureDomain.REPORT, header.followedBy(content.toArray())));

        byte[] salt = ZoneCipher.randomKey(random);
        byte[] sealed = new ByteWriter()
                .bytes(salt)
                .bytes(cipher(salt).encrypt(0, content.toArray(), content.size()))
                .toArray();
        byte[] signed = header.followedBy(sealed);
        return new SealedReport(
                header,
                sealed,
                topicKey.sign(SignatureDomain.REPORT_ENVELOPE, signed),
                slot.sign(SignatureDomain.REPORT_ENVELOPE, signed));
    }

    /** Returns the slot in which {@link #seal} puts this follow's reports. */
    public Bytes32 slot(Signer node, String follow) {
        return slotKey(node, follow).nodeId().key();
    }

    /** Ed25519 is deterministic, so a signature that never leaves the node is a secret that needs no storage. */
    private IdentityKey slotKey(Signer node, String follow) {
        byte[] subject = topic.write(new ByteWriter()).text(follow).toArray();
        return new IdentityKey(ZoneCipher.derive("report-slot", node.sign(SignatureDomain.REPORT_SLOT, subject)));
    }

    /** Returns nothing unless the report is about this label and all three of its signatures hold. */
    public Optional<Opened> open(SealedReport report) {
        if (!report.header().topic().equals(topic) || !report.verifies()) {
            return Optional.empty();
        }
        byte[] sealed = report.sealed();
        return cipher(Arrays.copyOf(sealed, ZoneCipher.KEY_BYTES))
                .decrypt(0, Arrays.copyOfRange(sealed, ZoneCipher.KEY_BYTES, sealed.length))
                .flatMap(content -> read(report.header(), content));
    }

    private static Optional<Opened> read(SealedReport.Header header, byte[] content) {
        byte[] body = Arrays.copyOf(content, BODY_BYTES);
        byte[] signature = Arrays.copyOfRange(content, BODY_BYTES, content.length);
        ByteReader in = new ByteReader(body);
        Opened opened = new Opened(header, new NodeId(in.bytes32()), FollowerReport.read(in));
        return !in.failed()
                        && Signatures.verify(opened.node(), SignatureDomain.REPORT, header.followedBy(body), signature)
                ? Optional.of(opened)
                : Optional.empty();
    }

    private ZoneCipher cipher(byte[] salt) {
        return new ZoneCipher(ZoneCipher.derive("report-content", secret, salt));
    }
}
