package org.nonos.mesh.gateway.radio;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.air.Fountain;
import org.nonos.mesh.protocol.air.FountainDecoder;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.Realm;

/**
 * One object on its way in. The symbols of all stations are added up; if the sum is not the object, each station's are tried alone
 * from then on, and whose own do not add up has lied.
 */
public final class Reception {

    /** Objects, lists and the array around a symbol. */
    private static final int SYMBOL_OVERHEAD_BYTES = 256;

    private final Realm realm;
    private final ObjectHead head;
    private final List<SignedSymbol> useful = new ArrayList<>();
    private final Map<NodeId, FountainDecoder> apart = new HashMap<>();
    private final Set<NodeId> liars = new HashSet<>();
    private @Nullable FountainDecoder together;
    private byte @Nullable [] object;
    private long heardAtMillis;

    Reception(Realm realm, ObjectHead head) {
        this.realm = realm;
        this.head = head;
        this.together = new FountainDecoder(head);
    }

    /** Whether it was of use. */
    boolean add(SignedSymbol signed, long nowMillis) {
        FountainDecoder decoder =
                together != null ? together : apart.computeIfAbsent(signed.station(), _ -> new FountainDecoder(head));
        if (object != null
                || !decoder.add(signed.symbol().number(), signed.symbol().data())) {
            return false;
        }
        useful.add(signed);
        heardAtMillis = nowMillis;
        if (decoder.isComplete()) {
            solve(decoder, signed.station(), nowMillis);
        }
        return true;
    }

    private void solve(FountainDecoder decoder, NodeId last, long nowMillis) {
        byte[] sum = decoder.solve();
        if (head.names(realm, sum)) {
            object = sum;
            if (together == null) {
                Fountain truth = new Fountain(head, sum);
                useful.stream()
                        .filter(it -> !it.station().equals(last)
                                && !Arrays.equals(
                                        it.symbol().data(),
                                        truth.symbol(it.symbol().number())))
                        .forEach(it -> liars.add(it.station()));
            }
        } else if (together == null) {
            liars.add(last);
            apart.remove(last);
            useful.removeIf(it -> it.station().equals(last));
        } else {
            together = null;
            List<SignedSymbol> again = List.copyOf(useful);
            useful.clear();
            again.forEach(it -> add(it, nowMillis));
        }
    }

    public ObjectHead head() {
        return head;
    }

    /** Of the {@link ObjectHead#symbols} that are needed. */
    public int symbols() {
        return together != null
                ? together.rank()
                : apart.values().stream().mapToInt(FountainDecoder::rank).max().orElse(0);
    }

    Optional<byte[]> object() {
        return Optional.ofNullable(object);
    }

    Set<NodeId> liars() {
        return liars;
    }

    /** By the steady clock. */
    public long heardAtMillis() {
        return heardAtMillis;
    }

    /** An upper bound of its memory. */
    long bytes() {
        long tables = (1L + apart.size()) * head.symbols() * Long.BYTES;
        return tables + useful.size() * (2L * head.symbolBytes() + head.symbols() / 8 + SYMBOL_OVERHEAD_BYTES);
    }
}
