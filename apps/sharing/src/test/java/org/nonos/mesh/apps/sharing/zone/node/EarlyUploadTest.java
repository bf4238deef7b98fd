package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.DraftId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;

class EarlyUploadTest extends WithMesh {

    private static byte[] noise(int bytes) {
        byte[] content = new byte[bytes];
        new SplittableRandom(1).nextBytes(content);
        return content;
    }

    private long sent(Class<?> kind) {
        return owner.sent.stream().filter(it -> it.kind().equals(kind)).count();
    }

    private long partFiles() throws IOException {
        try (Stream<Path> files = Files.walk(mirror.folder())) {
            return files.filter(it -> it.toString().endsWith(".part")).count();
        }
    }

    private ZoneReply put(byte[] ticket, ZoneId zone, int index) {
        return mirror.roles
                .responder()
                .answer(new ZoneRequest.PutDraft(new DraftId(ticket, zone), index, new byte[ShardLayout.CHUNK_BYTES]));
    }

    private static ZoneId zone(int number) {
        return ZoneId.decode(Arrays.copyOf(new byte[] {(byte) number}, ZoneId.BYTES))
                .asOptional()
                .orElseThrow();
    }

    @Test
    @Tag("slow")
    void whatWasSentWhileEncryptingIsNotSentAgain() throws IOException {
        mirror.invite(owner, 11 * MB);
        String link = owner.share("", noise(9 * MB));
        owner.online = false;

        assertThat(sent(ZoneRequest.PutChunk.class)).isOne();
        assertThat((sent(ZoneRequest.PutDraft.class) + 1) * PackChunk.BYTES)
                .isEqualTo(mirror.storage.mirroredPacks().usedBytes());
        assertThat(partFiles()).isZero();
        assertThat(Arrays.mismatch(reader.get(link), noise(9 * MB))).isNegative();
    }

    @Test
    @Tag("slow")
    void aMirrorThatRefusesDraftsCostsOneChunk() {
        mirror.invite(owner, 11 * MB);
        mirror.tamper = reply ->
                owner.sent.getLast().kind() == ZoneRequest.PutDraft.class ? ZoneReply.Refusal.NOT_UNDERSTOOD : reply;

        assertThat(mirror.holds(owner.share("", noise(9 * MB)))).isTrue();
        assertThat(sent(ZoneRequest.PutDraft.class)).isOne();
    }

    @Test
    void aDraftThatDoesNotMatchItsProofIsRefused() {
        mirror.invite(owner, MB);
        byte[] ticket = owner.roles.tickets().all().getFirst().ticket().secret();
        ZoneHead head = owner.owned(owner.share("", FIRST)).head();
        ChunkId id = new ChunkId(head.packs().getFirst(), 0);
        byte[] proof = Arrays.copyOf(
                owner.storage
                        .ownPacks()
                        .read(head.zone().hash(), id)
                        .orElseThrow()
                        .bytes(),
                PackChunk.PROOF_BYTES);
        put(ticket, head.zone(), 0);

        assertThat(mirror.roles
                        .responder()
                        .answer(new ZoneRequest.ProveDraft(new DraftId(ticket, head.zone()), id, List.of(proof))))
                .isEqualTo(ZoneReply.Refusal.INVALID);
    }

    @Test
    void draftsNeedATicketStayWithinItsQuotaAndExpire() throws IOException {
        byte[] ticket =
                mirror.roles.mirror().grants().invite(2L * PackChunk.BYTES, "").secret();

        assertThat(put(new byte[0], zone(1), 0)).isEqualTo(ZoneReply.Refusal.NO_CONSENT);
        assertThat(List.of(put(ticket, zone(1), 0), put(ticket, zone(2), 0))).containsOnly(new ZoneReply.Done());
        assertThat(put(ticket, zone(3), 0)).isEqualTo(ZoneReply.Refusal.BUSY);
        assertThat(put(ticket, zone(1), 2)).isEqualTo(ZoneReply.Refusal.INVALID);
        assertThat(put(ticket, zone(1), 1)).isEqualTo(ZoneReply.Refusal.FULL);
        assertThat(partFiles()).isEqualTo(2);
        mesh.time.passMillis(11 * Intervals.MINUTE);
        mirror.roles.tick();
        assertThat(partFiles()).isZero();
    }
}
