package org.nonos.mesh.gateway.service.web.capsule;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.gateway.service.call.LayerCalls;
import org.nonos.mesh.gateway.service.call.Params;
import org.nonos.mesh.local.shared.Empty;
import org.nonos.mesh.local.state.StateGrpc;
import reactor.core.publisher.Mono;

/** The fetches that the state layer remembers, the newest first. */
public final class TransferListing {

    /** What {@link #byAge} writes. */
    private static final Pattern BY_AGE = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{1,64}");

    private TransferListing() {}

    /** Fails where the state layer does not answer. */
    public static Mono<List<TransferJson>> all(LayerCalls layers) {

        return layers.state(StateGrpc.StateStub::transfers, Empty.getDefaultInstance(), LayerCalls.QUICK)
                .map(answer -> answer.getTransfersList().stream()
                        .map(TransferMapper::of)
                        .sorted(Comparator.comparing(TransferListing::byAge))
                        .toList());
    }

    /** Sorts as text as the state layer sorts by time: the newest first. */
    static String byAge(TransferJson transfer) {
        return "%016x-%s".formatted(Long.MAX_VALUE - transfer.startedAtMillis(), transfer.transferId());
    }

    static String cursor(String cursor) {
        return Params.cursor(cursor, text -> Optional.of(text).filter(BY_AGE.asMatchPredicate()));
    }
}
