package org.nonos.mesh.gateway.service.radio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.gateway.radio.RadioEffect;
import org.nonos.mesh.gateway.radio.SignedSymbol;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.Fountain;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;

class DeliveriesTest {
    private static final IdentityKey STATION = new IdentityKey(new byte[32]);

    private static RadioEffect.Whole received(Cargo cargo, RadioStore store) {
        ObjectHead head = ObjectHead.of(new Realm("test"), cargo.kind(), cargo.encode(), 64);
        store.keep(new SignedSymbol(STATION.nodeId(), AirSymbol.sign(new Fountain(head, cargo.encode()), 0, STATION)));
        return new RadioEffect.Whole(head, cargo);
    }

    private static int journals(RadioStore store) {
        List<List<SignedSymbol>> found = new ArrayList<>();
        store.restore(found::add);
        return found.size();
    }

    @Test
    @Tag("slow")
    void whatAFileCompletesWhileItsLayerIsAwayIsKeptAndTakenLater(@TempDir Path folder) {
        RadioStore store = new RadioStore(folder);
        AtomicBoolean away = new AtomicBoolean(true);
        List<Boolean> takenByHand = new CopyOnWriteArrayList<>();
        Deliveries deliveries = new Deliveries(
                (_, byHand) -> {
                    if (away.get()) {
                        throw Status.UNAVAILABLE.asRuntimeException();
                    }
                    takenByHand.add(byHand);
                    return new CargoClient.Delivered("taken", "");
                },
                store,
                _ -> {});
        try {
            List<RadioEffect.Whole> objects = Stream.of("one", "two")
                    .map(text -> received(Cargo.ofInvitation(text), store))
                    .toList();
            assertThatThrownBy(() -> deliveries.now(objects)).isInstanceOf(StatusRuntimeException.class);
            assertThat(journals(store)).isEqualTo(2);

            away.set(false);
            await().atMost(Duration.ofMinutes(1)).until(() -> deliveries.last().size() == 2);
            assertThat(takenByHand).containsExactly(true, true);
        } finally {
            deliveries.close();
        }
    }
}
