package org.nonos.mesh.state.service.ceremony;

import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.HashMap;
import java.util.Map;
import org.nonos.mesh.kit.groth16.MemberProofs;
import org.nonos.mesh.kit.local.ViewWatchers;
import org.nonos.mesh.local.ceremony.KeysView;
import org.nonos.mesh.proof.ceremony.CeremonyKey;
import org.nonos.mesh.proof.circuit.ConstraintSystem;
import org.nonos.mesh.proof.groth16.VerifyingKeyCodec;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.ceremony.ReceiptKeys;
import org.nonos.mesh.state.service.health.StateFindings;

/**
 * Where accepted keys that serve receipts become known: to this layer's proofs at once, to this node's other layers as they
 * watch. {@link ReceiptKeys} says which they are. Threads may share one.
 */
public final class KeyPublisher implements AutoCloseable {

    private final MemberProofs members;
    private final StateFindings findings;
    private final ReceiptKeys keys;
    private final ViewWatchers<KeysView> watchers = new ViewWatchers<>("keys");
    private final Map<Bytes32, ByteString> encoded = new HashMap<>();

    public KeyPublisher(MemberProofs members, StateFindings findings) {
        this.members = members;
        this.findings = findings;
        this.keys = new ReceiptKeys(
                members.circuit().map(circuit -> circuit.system().id()));
    }

    void put(CeremonyKey key) {
        members.circuit().ifPresent(circuit -> put(key, circuit.system()));
    }

    private synchronized void put(CeremonyKey key, ConstraintSystem circuit) {
        if (keys.add(key.id(), key.circuitId())) {
            members.keys().put(key, circuit);
            encoded.put(key.id(), ByteString.copyFrom(VerifyingKeyCodec.encode(key)));
            encoded.keySet().retainAll(keys.ids());
            watchers.changed(view());
            settled();
        }
    }

    /** All keys of earlier runs have been put: from here on it is worth saying that there is none. */
    synchronized void settled() {
        findings.noKeyForReceipts(keys.isMissing());
    }

    synchronized void watch(ServerCallStreamObserver<KeysView> observer) {
        watchers.add(observer, view());
    }

    /** The observer has room again. */
    void ready(ServerCallStreamObserver<KeysView> observer) {
        watchers.ready(observer);
    }

    private KeysView view() {
        return KeysView.newBuilder()
                .addAllKeys(keys.ids().stream().map(encoded::get).toList())
                .build();
    }

    public synchronized int size() {
        return keys.ids().size();
    }

    @Override
    public void close() {
        watchers.close();
    }
}
