package org.nonos.mesh.apps.sharing.zone.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.apps.sharing.zone.directory.HeadDirectory;
import org.nonos.mesh.apps.sharing.zone.message.ChunkId;
import org.nonos.mesh.apps.sharing.zone.message.HolderRecords;
import org.nonos.mesh.apps.sharing.zone.message.RequestCodec;
import org.nonos.mesh.apps.sharing.zone.message.ZoneReply;
import org.nonos.mesh.apps.sharing.zone.message.ZoneRequest;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneHead;

class ServerLimitsTest extends WithMesh {

    private static List<ZoneReply> serve(VirtualNode node, List<byte[]> messages, Runnable meanwhile) {
        ScriptedPipe pipe = new ScriptedPipe(messages, meanwhile);
        node.roles.server().serve(pipe);
        return pipe.replies;
    }

    @Test
    void anUnknownRequestIsRefusedAndAMalformedOrOversizedOneEndsTheStream() {
        byte[] unknown = {99};
        assertThat(serve(mirror, List.of(unknown, new byte[RequestCodec.MAX_BYTES], new byte[] {1}, unknown), () -> {}))
                .containsExactly(ZoneReply.Refusal.NOT_UNDERSTOOD, ZoneReply.Refusal.NOT_UNDERSTOOD);
        assertThat(serve(mirror, List.of(new byte[RequestCodec.MAX_BYTES + 1]), () -> {}))
                .isEmpty();
    }

    @Test
    void readersBeyondTheLimitAreTurnedAwayWhileLookupsGoOn() {
        VirtualNode small = mesh.add(new ZoneLimits(0, 10, 1, 1, true));
        ZoneHead head = owner.owned(owner.share("", FIRST)).head();
        byte[] chunk = RequestCodec.encode(new ZoneRequest.GetChunk(head.zone(), new ChunkId(Bytes32.ZERO, 0)));
        byte[] lookup = RequestCodec.encode(new ZoneRequest.GetHead(head.zone(), head.hash()));
        List<ZoneReply> meanwhile = new ArrayList<>();
        serve(
                small,
                List.of(chunk),
                () -> meanwhile.addAll(serve(
                        small,
                        List.of(chunk, lookup),
                        () -> meanwhile.addAll(serve(small, List.of(lookup), () -> {})))));
        assertThat(meanwhile)
                .containsExactly(ZoneReply.Refusal.BUSY, new ZoneReply.Head(Optional.empty(), false, List.of()));
        assertThat(serve(small, List.of(chunk), () -> {})).containsExactly(ZoneReply.Refusal.NOT_HELD);
    }

    @Test
    void onlySoManyHeadsAreVerifiedAtOnce() {
        byte[] put = RequestCodec.encode(
                new ZoneRequest.PutHead(owner.owned(owner.share("", FIRST)).head(), List.of()));
        assertThat(serve(mesh.add(), Collections.nCopies(101, put), () -> {}).indexOf(ZoneReply.Refusal.BUSY))
                .isEqualTo(100);
    }

    @Test
    void aZoneUnderATicketHasItsOwnLimitedShareOfHeads() {
        mirror.invite(owner, MB);
        byte[] ticketed = RequestCodec.encode(
                new ZoneRequest.PutHead(owner.owned(owner.share("", FIRST)).head(), List.of()));
        byte[] strange = RequestCodec.encode(
                new ZoneRequest.PutHead(reader.owned(reader.share("", FIRST)).head(), List.of()));
        assertThat(serve(mirror, Collections.nCopies(101, strange), () -> {})).endsWith(ZoneReply.Refusal.BUSY);
        assertThat(serve(mirror, List.of(new byte[] {2}, new byte[] {3}, new byte[] {11}), () -> {}))
                .as("truncated requests")
                .hasSize(3)
                .containsOnly(ZoneReply.Refusal.BUSY);
        assertThat(serve(mirror, Collections.nCopies(33, ticketed), () -> {}).indexOf(ZoneReply.Refusal.BUSY))
                .isEqualTo(32);
    }

    @Test
    void upToFourConfirmationsShareAWrite() {
        byte[] put = RequestCodec.encode(
                new ZoneRequest.PutHead(owner.owned(owner.share("", FIRST)).head(), List.of()));
        ScriptedPipe pipe = new ScriptedPipe(Collections.nCopies(9, put), () -> {});

        mirror.roles.server().serve(pipe);

        assertThat(pipe.replies).hasSize(9).containsOnly(new ZoneReply.Done());
        assertThat(pipe.writes).isEqualTo(3);
    }

    @Test
    void madeUpHoldersDoNotDisplaceAKnownNode() {
        OwnedZone zone = owner.owned(owner.share("", FIRST));
        Holder real = HolderRecords.sign(zone.head(), mesh.nowMillis(), mirror.context.signer());
        HeadDirectory directory = reader.roles.directory();
        directory.put(
                zone.head(),
                Stream.generate(() ->
                                HolderRecords.sign(zone.head(), mesh.nowMillis(), new IdentityKey(mesh.bytes(32))))
                        .limit(32)
                        .toList());
        directory.put(zone.head(), List.of(real));
        assertThat(directory.find(zone.hash()).orElseThrow().holders())
                .hasSize(32)
                .contains(real);
    }
}
