package org.nonos.mesh.tests.model;

import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.PackChunk;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.Grant;
import org.nonos.mesh.apps.sharing.zone.mirror.GrantTable;
import org.nonos.mesh.apps.sharing.zone.mirror.MirroredZone;
import org.nonos.mesh.apps.sharing.zone.mirror.WebContent;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Ticket;
import org.nonos.mesh.zone.WebAddress;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;

/** An invited mirror: what its operator does, and what it gives to somebody who asks no other node, wherever that one is. */
final class Mirror {
    private static final long OPEN_QUOTA_BYTES = 100_000_000;
    private static final long WEB_BYTES = 1L << 40;

    final VirtualNode node;

    private final long quotaBytes;
    private final Ticket ticket;
    private final Grant grant;

    Mirror(VirtualNode node, VirtualNode owner, long quotaBytes) {
        this.node = node;
        this.quotaBytes = quotaBytes;
        ticket = grants().invite(quotaBytes, "");
        grant = grants().ofTicket(ticket.secret()).orElseThrow();
        owner.roles.useMirror(ticket);
    }

    private GrantTable grants() {
        return node.roles.mirror().grants();
    }

    void openToStrangersAndBrowsers() {
        grants().setQuota(grants().open(), OPEN_QUOTA_BYTES);
        node.webAddress = Optional.of(new WebAddress("https://mirror.example/"));
        node.restart();
        node.roles.webMirror().allow(grant, WEB_BYTES);
    }

    void fillQuota() {
        grants().setQuota(grant, 1);
    }

    void revoke(boolean purge) {
        node.roles.mirror().revoke(grant, purge);
    }

    void resetQuota() {
        grants().setQuota(grant, quotaBytes);
    }

    boolean answers() {
        return node.partition == 0 && node.clockAheadMillis == 0;
    }

    Optional<Reading> asReader(ZoneAddress address, long nowMillis) {
        return shownBy(node, address.id())
                .filter(head -> head.isLive(nowMillis))
                .flatMap(head -> Reading.of(head, address, id -> chunk(address.id(), id)));
    }

    static Optional<ZoneHead> shownBy(VirtualNode node, ZoneId zone) {
        return node.roles.responder().answer(new ZoneRequest.GetHead(zone, Bytes32.ZERO)) instanceof ZoneReply.Head it
                ? it.head()
                : Optional.empty();
    }

    /** Nobody waits for such a mirror. It deletes the version once peers confirm its clock. */
    boolean holdsExpired(ZoneId zone, long nowMillis) {
        return node.roles
                .mirror()
                .find(zone.hash())
                .map(MirroredZone::highest)
                .filter(it -> !it.isWithdrawn() && !it.isLive(nowMillis))
                .isPresent();
    }

    Optional<PackChunk> chunk(ZoneId zone, ChunkId id) {
        return node.roles.responder().answer(new ZoneRequest.GetChunk(zone, id))
                        instanceof ZoneReply.Chunk(PackChunk it)
                ? Optional.of(it)
                : Optional.empty();
    }

    Optional<Reading> asBrowser(ZoneAddress address, long nowMillis) {
        WebContent web = node.roles.webMirror();
        Bytes32 zone = address.id().hash();
        return bytesOf(web.head(zone))
                .flatMap(bytes -> ZoneHead.decodeStored(bytes).asOptional())
                .filter(head -> head.isLive(nowMillis))
                .flatMap(head -> Reading.of(
                        head, address, id -> bytesOf(web.chunk(zone, id)).map(PackChunk::new)));
    }

    private static Optional<byte[]> bytesOf(WebContent.Answer answer) {
        return answer instanceof WebContent.Served(byte[] bytes) ? Optional.of(bytes) : Optional.empty();
    }

    /** Returns the zone's sealed key, which anybody gets who has a backup with the ticket. */
    Optional<byte[]> depositOf(ZoneId zone) {
        Bytes32 after = Bytes32.ZERO;
        while (node.roles.responder().answer(new ZoneRequest.GetKey(ticket.secret(), after))
                instanceof ZoneReply.Key(ZoneHead head, byte[] sealed)) {
            if (head.zone().equals(zone)) {
                return Optional.of(sealed);
            }
            after = head.zone().hash();
        }
        return Optional.empty();
    }
}
