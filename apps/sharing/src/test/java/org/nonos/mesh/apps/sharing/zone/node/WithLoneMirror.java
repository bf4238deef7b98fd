package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.mirror.MirroredZone;
import org.nonos.mesh.apps.sharing.zone.store.PackStore;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

/** A mirror that the owner cannot reach and that is on no ring, so that it learns only what a test tells it or lets it look up. */
abstract class WithLoneMirror extends WithMesh {
    static final byte[] NO_TICKET = {};

    record Version(ZoneHead head, List<ZoneRequest.PutChunk> chunks) {}

    @BeforeEach
    void isolate() {
        mesh.nodes.remove(mirror.id);
        mesh.discover();
    }

    /** Has the owner write the next version of its zone, with so many new bytes. */
    Version write(int bytes) {
        ZoneHead head = owner.owned(owner.share("blog", mesh.bytes(bytes))).head();
        Bytes32 zone = head.zone().hash();
        PackStore packs = owner.storage.ownPacks();
        List<ZoneRequest.PutChunk> chunks = new ArrayList<>();
        for (Bytes32 pack : head.packs()) {
            for (int index = 0; index < packs.storedChunks(zone, pack); index++) {
                ChunkId id = new ChunkId(pack, index);
                chunks.add(new ZoneRequest.PutChunk(
                        head.zone(), id, packs.read(zone, id).orElseThrow()));
            }
        }
        return new Version(head, chunks);
    }

    byte[] ticket(long quotaBytes) {
        return mirror.roles.mirror().grants().invite(quotaBytes, "").secret();
    }

    ZoneReply ask(ZoneRequest request) {
        return mirror.roles.responder().answer(request);
    }

    ZoneReply keep(Version version, byte[] ticket) {
        return ask(new ZoneRequest.Keep(
                version.head(),
                ZoneRequest.Mode.UPLOAD,
                ticket,
                version.chunks().stream()
                        .filter(it -> it.id().index() == 0)
                        .map(it -> it.chunk().manifest())
                        .toList()));
    }

    void store(Version version, byte[] ticket) {
        assertThat(keep(version, ticket)).isInstanceOf(ZoneReply.Stored.class);
        version.chunks().forEach(it -> assertThat(ask(it)).isEqualTo(new ZoneReply.Done()));
    }

    /** Only the mirror does the work that falls due, which includes its lookups. */
    void letTimePass(long millis) {
        mesh.time.passMillis(millis);
        mirror.roles.tick();
    }

    Optional<MirroredZone> row(Version version) {
        return mirror.roles.mirror().find(version.head().zone().hash());
    }
}
