package org.nonos.mesh.apps.sharing.service.web.zone.mirror;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.zone.DenyListJson;
import org.nonos.mesh.apps.sharing.service.web.zone.ZoneCalls;
import org.nonos.mesh.apps.sharing.zone.node.MirrorService;
import org.nonos.mesh.apps.sharing.zone.node.TypedNames;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.DenyRequest;
import org.nonos.mesh.local.state.StateGrpc;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The gateway's deny list of zones and the state layer's of capsules, as one. Calls block. */
record DenyLists(MirrorService mirror, LayerCalls layers) {
    private static final int MAX_AT_ONCE = 1_000;

    DenyListJson change(DenyListJson body, boolean deny) {
        List<@Nullable String> typed = body.entries();
        if (typed == null || typed.size() > MAX_AT_ONCE) {
            throw CallFailure.badRequest(
                    ErrorCodes.BAD_REQUEST,
                    "entries must be a list of up to " + MAX_AT_ONCE + " links, names, capsule ids or hashes.");
        }
        List<TypedNames.DenyEntry> entries = typed.stream()
                .map(it -> mirror.denyEntry(Objects.requireNonNullElse(it, "")))
                .toList();
        List<Bytes32> zones = entries.stream()
                .filter(it -> !it.capsule())
                .map(TypedNames.DenyEntry::hash)
                .toList();
        List<ByteString> capsules = entries.stream()
                .filter(TypedNames.DenyEntry::capsule)
                .map(it -> ByteString.copyFrom(it.hash().toArray()))
                .toList();
        mirror.setDenied(zones, deny);
        if (!capsules.isEmpty()) {
            state().deny(DenyRequest.newBuilder()
                    .addAllHashes(capsules)
                    .setDenied(deny)
                    .build());
        }
        return of(entries.stream().map(TypedNames.DenyEntry::text));
    }

    DenyListJson all() {
        return of(Stream.concat(
                        mirror.denied().stream().map(ZoneCalls::idOf),
                        state().denied(Empty.getDefaultInstance()).getHashesList().stream()
                                .map(it -> TypedNames.CAPSULE + Params.hex(it)))
                .sorted());
    }

    private static DenyListJson of(Stream<String> entries) {
        return new DenyListJson(new ArrayList<>(entries.toList()));
    }

    private StateGrpc.StateBlockingStub state() {
        return StateGrpc.newBlockingStub(layers.channel(Layer.STATE)).withDeadlineAfter(LayerCalls.LONG);
    }
}
