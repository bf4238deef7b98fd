package org.nonos.mesh.discovery.service;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.discovery.BeaconSnapshot;
import org.nonos.mesh.discovery.NodeView;
import org.nonos.mesh.local.discovery.BeaconsView;
import org.nonos.mesh.local.discovery.NodeRecordView;
import org.nonos.mesh.local.discovery.RecordChange;
import org.nonos.mesh.protocol.discovery.Capability;
import org.nonos.mesh.protocol.discovery.CycleAnchor;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.OnionKemKey;
import org.nonos.mesh.protocol.discovery.ProofKey;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.Bytes32;

/** What is known of a node, in the words of the local API. */
final class RecordViews {

    private RecordViews() {}

    static NodeRecordView toProto(NodeView view) {
        NodeFacts facts = view.facts();
        NodeRecordView.Builder out = NodeRecordView.newBuilder()
                .setNodeId(bytes(facts.nodeId().key()))
                .setSignedRecord(ByteString.copyFrom(view.signedRecord()))
                .addAllEndpoints(view.endpoints())
                .setSequence(view.sequence())
                .setVouchedScore(view.score().value())
                .setStorageClass(facts.storageClass())
                .setBandwidthClass(facts.bandwidthClass())
                .setHeardAtMillis(view.heardAtMillis())
                .setChannel(view.channel().id())
                .setReachableByCircuit(view.onionKemKey() != null)
                .setRelays(Capability.RELAY.in(facts.capabilities()));
        Bytes32 onionKey = facts.onionKey();
        if (onionKey != null) {
            out.setOnionKey(bytes(onionKey));
        }
        OnionKemKey kemKey = view.onionKemKey();
        if (kemKey != null) {
            out.setOnionKemKey(ByteString.copyFrom(kemKey.bytes()));
        }
        setAnchor(out, facts.anchor(), view.previousAnchor());
        Bytes32 evidenceRoot = facts.evidenceRoot();
        if (evidenceRoot != null) {
            out.setEvidenceRoot(bytes(evidenceRoot));
        }
        setProofKey(out, view.proofKey());
        NodeId introducer = view.introducer();
        if (introducer != null) {
            out.setIntroducer(introducer.onionAddress().text());
        }
        return out.build();
    }

    /** Returns the view without the signed record and the keys. */
    static NodeRecordView brief(NodeRecordView view) {
        return view.toBuilder()
                .clearSignedRecord()
                .clearOnionKey()
                .clearOnionKemKey()
                .clearProofCommitment()
                .clearProofLeaf()
                .clearProofBinding()
                .build();
    }

    /** What this node itself says, as far as its own layers ask. */
    static NodeRecordView ofOwn(NodeRecord record, List<Endpoint> reachedAt) {
        NodeRecordView.Builder out = NodeRecordView.newBuilder()
                .setNodeId(bytes(record.nodeId().key()))
                .setSignedRecord(ByteString.copyFrom(record.encode()))
                .addAllEndpoints(reachedAt.stream().map(Endpoint::text).toList())
                .setSequence(record.stamp().sequence())
                .setRelays(Capability.RELAY.in(record.facts().capabilities()));
        CycleAnchor anchor = record.facts().anchor();
        setAnchor(out, anchor, anchor == null ? null : anchor.previous());
        setProofKey(out, record.proofKey());
        return out.build();
    }

    static BeaconsView ofBeacons(BeaconSnapshot snapshot) {
        BeaconsView.Builder view = BeaconsView.newBuilder()
                .setIntervalMillis(snapshot.intervalMillis())
                .setReason(snapshot.reason())
                .setTotal(snapshot.total());
        for (BeaconSnapshot.Heard heard : snapshot.heard()) {
            NodeFacts facts = heard.beacon().facts();
            Stamp stamp = heard.beacon().stamp();
            view.addHeard(BeaconsView.Heard.newBuilder()
                    .setNodeId(bytes(facts.nodeId().key()))
                    .addAllEndpoints(
                            facts.endpoints().stream().map(Endpoint::text).toList())
                    .addAllCapabilities(Stream.of(Capability.values())
                            .filter(it -> it.in(facts.capabilities()))
                            .map(Capability::id)
                            .toList())
                    .setStorageClass(facts.storageClass())
                    .setBandwidthClass(facts.bandwidthClass())
                    .setClaimedScore(heard.score().value())
                    .setSequence(stamp.sequence())
                    .setIssuedAtMillis(stamp.issuedAtMillis())
                    .setLifetimeSeconds(stamp.lifetimeSeconds()));
        }
        return view.build();
    }

    private static void setProofKey(NodeRecordView.Builder out, @Nullable ProofKey proofKey) {
        if (proofKey != null) {
            out.setProofCommitment(ByteString.copyFrom(proofKey.commitment()))
                    .setProofLeaf(ByteString.copyFrom(proofKey.leaf()))
                    .setProofBinding(ByteString.copyFrom(proofKey.binding()));
        }
    }

    private static void setAnchor(
            NodeRecordView.Builder out, @Nullable CycleAnchor anchor, @Nullable Bytes32 previous) {
        if (anchor != null) {
            out.setCycle(anchor.cycle()).setAnchor(bytes(anchor.anchor()));
        }
        if (previous != null) {
            out.setPreviousAnchor(bytes(previous));
        }
    }

    static RecordChange changed(NodeRecordView view) {
        return RecordChange.newBuilder().setRecord(view).build();
    }

    static RecordChange removed(NodeId node) {
        return RecordChange.newBuilder()
                .setRecord(NodeRecordView.newBuilder().setNodeId(bytes(node.key())))
                .setRemoved(true)
                .build();
    }

    private static ByteString bytes(Bytes32 value) {
        return ByteString.copyFrom(value.toArray());
    }
}
