package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.apps.sharing.zone.Intervals;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.remote.Destination;
import org.nonos.mesh.apps.sharing.zone.remote.Isolation;
import org.nonos.mesh.apps.sharing.zone.remote.MirrorClient;
import org.nonos.mesh.apps.sharing.zone.remote.Route;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneConnection;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneNetwork;
import org.nonos.mesh.apps.sharing.zone.remote.ZoneRing;
import org.nonos.mesh.zone.ZoneHead;

/** Chunks that reach a mirror out of order. */
class UploadLegsTest extends WithMesh {
    private String link = "";
    private ZoneHead head;
    private int sentChunks;

    @BeforeEach
    void shareWithoutAMirror() {
        link = owner.share("", mesh.bytes(8 * MB));
        head = owner.owned(link).head();
        mirror = mesh.addOpenMirrors(1, 1_000 * MB).getFirst();
    }

    /** @param answer what becomes of a chunk; null breaks its leg */
    private MirrorClient.Result upload(BiFunction<Integer, ZoneRequest.PutChunk, ZoneReply> answer) {
        ZoneNetwork relayed = new ZoneNetwork() {
            @Override
            public ZoneRing ring() {
                return owner.network.ring();
            }

            @Override
            public Route route(Isolation isolation) {
                return Route.RELAYED;
            }

            @Override
            public ZoneConnection open(Destination destination, Isolation isolation) {
                Queue<ZoneRequest> unanswered = new ArrayDeque<>();
                return new ZoneConnection() {
                    @Override
                    public void send(List<? extends ZoneRequest> requests) {
                        unanswered.addAll(requests);
                    }

                    @Override
                    public ZoneReply receive() throws IOException {
                        ZoneRequest request = unanswered.remove();
                        return Optional.ofNullable(
                                        request instanceof ZoneRequest.PutChunk put
                                                ? answer.apply(isolation.leg(), put)
                                                : deliver(request))
                                .orElseThrow(IOException::new);
                    }

                    @Override
                    public void close() {}
                };
            }
        };
        return new MirrorClient(owner.context, relayed, Isolation.PUBLIC, owner.storage.ownPacks(), head)
                .keep(mirror.id, ZoneRequest.Mode.UPLOAD, new byte[0], (_, _) -> {});
    }

    private ZoneReply deliver(ZoneRequest request) {
        return mirror.roles.responder().answer(request);
    }

    private ZoneReply put(int index) {
        ChunkId id = new ChunkId(head.packs().getFirst(), index);
        return deliver(new ZoneRequest.PutChunk(
                head.zone(),
                id,
                owner.storage.ownPacks().read(head.zone().hash(), id).orElseThrow()));
    }

    private int stored() {
        return mirror.storage
                .mirroredPacks()
                .storedChunks(head.zone().hash(), head.packs().getFirst());
    }

    @Test
    void earlyChunksWaitForTheirTurnWithinADistanceAndATime() {
        assertThat(upload((_, _) -> null)).isEqualTo(MirrorClient.Result.UNREACHABLE);

        assertThat(put(ZoneRequest.PutChunk.MAX_AHEAD)).isEqualTo(ZoneReply.Refusal.INVALID);
        assertThat(Stream.of(ZoneRequest.PutChunk.MAX_AHEAD - 1, 4, 2, 1, 0).map(this::put))
                .containsOnly(new ZoneReply.Done());
        assertThat(stored()).isEqualTo(3);

        mesh.time.passMillis(2 * Intervals.MINUTE);
        put(3);
        assertThat(stored()).isEqualTo(4);
    }

    @Test
    void oneLegFinishesWhatTheOthersHaveLost() {
        assertThat(upload((leg, put) -> leg == 2 ? deliver(put) : null)).isEqualTo(MirrorClient.Result.COMPLETE);
        assertThat(mirror.holds(link)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChunkThatAMirrorRefusesAsEarlyOrConfirmsAndLosesIsSentAgain(boolean refuses) {
        ZoneReply reply = refuses ? ZoneReply.Refusal.INVALID : new ZoneReply.Done();

        assertThat(upload((_, put) -> ++sentChunks == 100 ? reply : deliver(put)))
                .isEqualTo(MirrorClient.Result.COMPLETE);
        assertThat(mirror.holds(link)).isTrue();
    }
}
