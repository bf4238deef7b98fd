package org.nonos.mesh.state.api;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.core.Answered;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.Durable;
import org.nonos.mesh.protocol.core.Signing;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.FareOrder;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.Signer;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.topology.Secrecy;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.message.SwarmOffer;

/** What the state layer's core wants done, in order. */
public sealed interface StateEffect {

    /** Durable before anything after it happens; all of it or nothing. */
    record Persist(List<Write> writes) implements StateEffect, Durable {
        public Persist {
            writes = List.copyOf(writes);
        }
    }

    /** To who asked. */
    record Answer<A>(Ask<A> to, A answer) implements StateEffect, Answered<A> {}

    /** To one linked peer, or to all when empty. */
    record SendFrame(Optional<NodeId> peer, int message, byte[] payload) implements StateEffect {}

    record Gossip(GossipKind kind, byte[] payload) implements StateEffect {}

    /** Opens a stream over a circuit that ends at the peer. */
    record OpenSession(long session, NodeId peer) implements StateEffect {}

    /**
     * Opens streams for one transfer, over circuits that have as little in common as can be.
     *
     * @param secrecy decides which circuits the legs may share, and whether they may take a short path
     */
    record OpenLegs(List<LegOpening> legs, List<NodeId> avoid, FareOrder fare, Secrecy secrecy) implements StateEffect {
        public OpenLegs {
            legs = List.copyOf(legs);
            avoid = List.copyOf(avoid);
        }
    }

    /**
     * Names one leg's session and the node at which it ends.
     *
     * @param direct whether the leg must have no relays; it ends if that is impossible
     */
    record LegOpening(long session, NodeId holder, boolean direct) {
        public LegOpening(long session, NodeId holder) {
            this(session, holder, false);
        }
    }

    record SendRequest(long session, byte[] message) implements StateEffect {}

    record CloseSession(long session) implements StateEffect {}

    record ServeReply(long stream, byte[] message) implements StateEffect {}

    /**
     * Replies with a shard, after checking it.
     *
     * @param path leads from the generation to the shard root; it is given only while the capsule is still being fetched,
     *     because the shell cannot compute the path without the other generations
     */
    record ServeShard(
            long stream,
            int request,
            Bytes32 capsuleId,
            ShardLayout layout,
            int generation,
            int shard,
            Optional<List<Bytes32>> path)
            implements StateEffect {}

    /** Replies with a page of a held capsule's index. */
    record ServeIndex(long stream, int request, Bytes32 capsuleId, ShardLayout layout, int page)
            implements StateEffect {}

    /**
     * Copies the missing chunks that a previous version contains into the capsule's file, each checked against its hash,
     * and answers with {@link StateInput.ChunksReused}. The search ends early when the transfer's room is released.
     */
    record ReuseChunks(
            String transferId,
            Bytes32 capsuleId,
            ShardLayout layout,
            Bytes32 previousId,
            long previousBytes,
            List<MissingChunk> missing)
            implements StateEffect {}

    /**
     * Applies held patches, each to the result of the one before, and keeps only the last result. The shell reserves the room for each
     * result, answers with {@link StateInput.OfPatches}, and stops at {@link ReleaseRoom}.
     *
     * @param stored the generations of the last result that are verified already, and must not be overwritten
     */
    record ApplyPatches(String transferId, Optional<Bytes32> baseId, List<PatchStep> steps, BitSet stored)
            implements StateEffect {}

    /** Names a patch, the file to which its result is written, and the layout of that result. */
    record PatchStep(Bytes32 patchId, Bytes32 resultId, ShardLayout layout) {}

    /** Finds out which generations of a capsule are on the disk, content checked. */
    record FindGenerations(String transferId, Bytes32 capsuleId, ShardLayout layout) implements StateEffect {}

    /** Keeps room for the whole capsule from others, evicting if need be, until {@link ReleaseRoom}. */
    record ReserveRoom(String transferId, Bytes32 capsuleId, long bytes) implements StateEffect {}

    record ReleaseRoom(String transferId) implements StateEffect {}

    /**
     * Writes the chunks of a generation, and answers with {@link StateInput.GenerationsStored}. An empty chunk stands for one
     * that {@link ReuseChunks} has written already.
     *
     * @param hashes the verified hashes of the generation's shards
     * @param last whether no other generation is missing; the file is then synced before all writes have been answered
     */
    record StoreGeneration(
            String transferId,
            Bytes32 capsuleId,
            ShardLayout layout,
            int generation,
            List<byte[]> chunks,
            List<Bytes32> hashes,
            boolean last)
            implements StateEffect {}

    /** Records how far a fetch has come. A resumed fetch verifies its content again, so a power cut may undo these writes. */
    record PersistProgress(List<Write> writes) implements StateEffect, Durable {

        @Override
        public boolean mayBeLost() {
            return true;
        }
    }

    /** Finds out what the content hashes to that lies on the disk for a capsule. There is time. */
    record CheckContent(Manifest manifest) implements StateEffect {}

    /** Computes the SHA-256 of a stored capsule from verified chunks, and answers with {@link StateInput.ContentHashed}. */
    record HashContent(Manifest manifest) implements StateEffect {}

    /** Checks signatures and proofs beside the core's thread. The work touches none of the core's state, and returns the core's input. */
    record Verify(Supplier<StateInput.Verified> work) implements StateEffect {}

    /** Keeps an attached proof beside the content, as {@link KeepManifest} does the manifest. */
    record KeepProof(Bytes32 capsuleId, ProvedReceipt receipt) implements StateEffect {}

    record DeleteContent(Bytes32 capsuleId) implements StateEffect {}

    /** Keeps a manifest beside the content of its capsule, for the day on which the records are lost. */
    record KeepManifest(Manifest manifest) implements StateEffect {}

    /** Records were lost; the content of so many capsules lies there and does not count yet. */
    record ContentWaits(int capsules) implements StateEffect {}

    /** An offer of this node's to serve the capsule. */
    record SignHolder(Bytes32 capsuleId, long sinceCycle, long untilCycle) implements StateEffect, Signing<StateInput> {
        @Override
        public StateInput signedBy(Signer signer) {
            return new StateInput.HolderSigned(Holder.sign(capsuleId, sinceCycle, untilCycle, signer));
        }

        @Override
        public StateInput unsigned() {
            return new StateInput.HolderUnsigned(capsuleId);
        }
    }

    /** Signs the offer with which a public fetch joins a swarm. The offer is never gossiped or stored. */
    record SignSwarmOffer(String transferId, Bytes32 capsuleId, long expiresAtMillis)
            implements StateEffect, Signing<StateInput> {

        @Override
        public StateInput signedBy(Signer signer) {
            return new StateInput.SwarmOfferSigned(
                    transferId, Optional.of(SwarmOffer.sign(capsuleId, expiresAtMillis, signer)));
        }

        @Override
        public StateInput unsigned() {
            return new StateInput.SwarmOfferSigned(transferId, Optional.empty());
        }
    }

    /** Makes a receipt that this node served the capsule. */
    record IssueSeeded(Bytes32 capsuleId, long cycle, Bytes32 anchor) implements StateEffect {}

    /** Makes a receipt, under this node's name, that it published the capsule. */
    record IssuePublished(Bytes32 capsuleId, long cycle, Bytes32 anchor) implements StateEffect {}

    /** What a node did at the far end of one of this node's circuits: for trust's private tally, never for evidence. */
    record Observe(NodeId peer, Behaviour behaviour, String reason) implements StateEffect {}

    /** A linked peer sent a forged record over its link: for trust's signed evidence. */
    record Accuse(NodeId peer, String reason) implements StateEffect {}

    /** Kinds of behaviour that this layer can vouch for. */
    enum Behaviour {
        /** A record or shard that does not prove what it says. */
        FALSE_CONTENT,
        /** Asked over a standing stream, and silent. */
        SILENT
    }

    /**
     * A key said two things in one slot.
     *
     * @param record convicts it anywhere: for whoever else should know
     * @param owner whose key it is, where this node knows
     */
    record DoubleSignalled(byte[] record, Optional<NodeId> owner) implements StateEffect {}

    record Penalise(NodeId peer, String reason, int weight) implements StateEffect {}

    record Advertise(long cycle, Bytes32 anchor) implements StateEffect {}

    /** An event for the gateway's journal. */
    record Notify(String type, Map<String, String> attributes, Trace trace) implements StateEffect {
        /** Says what may remain of an event. */
        public enum Trace {
            /** The event is stored if the gateway keeps its type on disk. */
            OPEN,
            /** The event is about this node's copy of a capsule. The core decides between {@link #OPEN} and {@link #HIDDEN}. */
            AS_THE_COPY,
            /** The event is about hidden activity, which no disk may record. */
            HIDDEN
        }

        public Notify {
            attributes = Map.copyOf(attributes);
        }

        public Notify(String type, Map<String, String> attributes) {
            this(type, attributes, Trace.AS_THE_COPY);
        }

        public Notify with(Trace other) {
            return new Notify(type, attributes, other);
        }

        public Notify hiddenIf(boolean hidden) {
            return hidden ? with(Trace.HIDDEN) : this;
        }
    }

    /** Counted by reason. */
    record Refused(String reason) implements StateEffect {}

    /** Counted: something happened that the metrics tell. */
    record Counted(Happening happening, long amount) implements StateEffect {}

    /** What the metrics count. */
    enum Happening {
        CAPSULE_PUBLISHED,
        CAPSULE_FETCHED,
        FETCH_FAILED,
        SHARD_VERIFIED,
        SHARD_REFUSED,
        SHARD_SERVED,
        CHUNK_REBUILT,
        CHUNK_REUSED,
        PATCH_APPLIED,
        PATCH_FAILED,
        SHARD_DECLINED,
        SWARM_ENTERED,
        SWARM_TOO_SLOW,
        LEG_OPENED,
        LEG_LOST,
        RECONCILED,
        RECONCILE_FAILED,
        RECORD_RECONCILED,
        PROOF_CAUGHT_UP,
        PROOF_UNBOUND,
        CYCLE_CLOSED
    }

    /** A condition that the operator should know of begins or ends. */
    record Condition(Trouble trouble, boolean stands) implements StateEffect {}

    /** Conditions that the core notices. */
    enum Trouble {
        MANIFESTS_FULL,
        RECEIPTS_FULL,
        CHUNK_DAMAGED
    }
}
