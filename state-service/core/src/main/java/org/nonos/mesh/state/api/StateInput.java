package org.nonos.mesh.state.api;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.proof.attached.ProvedReceipt;
import org.nonos.mesh.protocol.capsule.AccessKey;
import org.nonos.mesh.protocol.capsule.Holder;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.core.Addition;
import org.nonos.mesh.protocol.core.Ask;
import org.nonos.mesh.protocol.core.FromAfar;
import org.nonos.mesh.protocol.core.Question;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.layer.GossipKind;
import org.nonos.mesh.protocol.topology.Storers;
import org.nonos.mesh.protocol.trust.PrivateScore;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.message.SwarmOffer;
import org.nonos.mesh.state.receipt.ReceiptChecker;
import org.nonos.mesh.state.receipt.ReceiptFacts;

/**
 * What the state layer's core takes in. Sessions and streams are numbers that tie the messages of far nodes together.
 *
 * <p>Only frames are {@link FromAfar}. What far nodes send on streams, and what this node's gossip passes on, waits for room
 * instead: so whoever sends it waits too, and nothing is lost.
 */
public sealed interface StateInput {

    /** Time has passed; several times a second. */
    record Tick() implements StateInput {}

    record LinkUp(NodeId peer) implements StateInput {}

    record LinkDown(NodeId peer) implements StateInput {}

    /** The gateway is away, and all links with it. */
    record LinksLost() implements StateInput {}

    /** What trust thinks of a node; the score is from 0 to 1. */
    record TrustChanged(NodeId node, boolean distrusted, double score) implements StateInput {}

    /** Gives all nodes that the operator has banned. */
    record BansChanged(Set<NodeId> banned) implements StateInput {}

    /** What trust's private tally says of a node: for the choice of holders alone. */
    record TallyChanged(PrivateScore score) implements StateInput {}

    /** Who keeps records for others, as routing knows from the roll. */
    record StorersChanged(Storers storers) implements StateInput {}

    /** A frame of this layer from a linked peer. */
    record FrameIn(NodeId peer, int message, byte[] payload) implements StateInput, FromAfar {}

    /**
     * Something that gossip brought; the source is empty when it is this node's own.
     *
     * @param verified whether this node's own gossip layer says that it has verified it
     */
    record Gossiped(GossipKind kind, byte[] payload, Optional<NodeId> source, boolean verified) implements StateInput {}

    /** A capsule whose content is on the disk, with the shard hashes of each generation, signed and with its receipt. */
    record Publish(
            Manifest manifest,
            List<List<Bytes32>> generations,
            ReceiptFacts receipt,
            Holder holder,
            Optional<ProvedReceipt> proof,
            Ask<Reply<CapsuleInfo>> ask)
            implements StateInput {
        /** Publishes a capsule without an attached proof. */
        public Publish(
                Manifest manifest,
                List<List<Bytes32>> generations,
                ReceiptFacts receipt,
                Holder holder,
                Ask<Reply<CapsuleInfo>> ask) {
            this(manifest, generations, receipt, holder, Optional.empty(), ask);
        }

        public Publish {
            generations = List.copyOf(generations);
        }
    }

    /** Asks what a signed manifest from outside the mesh describes. The core stores nothing for this question. */
    record InspectImport(byte[] manifest, Ask<Reply<ImportSubject>> ask) implements StateInput {}

    /** Brings the records of a capsule whose content follows from outside the mesh. The receipts are not verified yet. */
    record ExpectImport(Manifest manifest, List<byte[]> receipts, ImportTerms terms, Ask<Reply<CapsuleInfo>> ask)
            implements StateInput {}

    /** Its content is on the disk, and these shard hashes are the manifest's. */
    record Import(
            Manifest manifest,
            List<List<Bytes32>> generations,
            Bytes32 contentHash,
            ImportTerms terms,
            Ask<Reply<CapsuleInfo>> ask)
            implements StateInput {}

    /** A request that waits while an unknown manifest is looked up. */
    sealed interface NeedsManifest<A> extends StateInput {
        Bytes32 capsuleId();

        Ask<Reply<A>> ask();

        /** Returns whether it serves a public fetch, and so must not share circuits with unlisted ones. */
        default boolean announced() {
            return this instanceof Fetch fetch && !fetch.unlisted();
        }
    }

    /** Finds a capsule, and asks other nodes for its attached proof if this node lacks the proof. */
    record FindProof(Bytes32 capsuleId, boolean announced, Ask<Reply<CapsuleInfo>> ask)
            implements NeedsManifest<CapsuleInfo> {}

    /** Answers {@link StateEffect.HashContent}. The hash is empty if a chunk is missing or damaged. */
    record ContentHashed(Manifest manifest, Optional<Bytes32> contentHash) implements StateInput {}

    /** As {@link AskCapsule}, after a lookup if need be. */
    record FindCapsule(Bytes32 capsuleId, Ask<Reply<CapsuleInfo>> ask) implements NeedsManifest<CapsuleInfo> {}

    /** About generations that go from holders to one local reader, who numbers the read. */
    sealed interface OfRange extends StateInput {
        long read();
    }

    /** Begins to fetch the generations {@code first} to {@code last}. */
    record OpenRange(long read, Bytes32 capsuleId, int first, int last, Ask<Reply<Bytes32>> ask) implements OfRange {}

    /** Answered with the chunks of the next generation when they are there, or with none at the next tick. */
    record ReadRange(long read, Ask<Reply<List<byte[]>>> ask) implements OfRange {}

    record CloseRange(long read) implements OfRange {}

    /**
     * Answered as soon as the transfer has begun; asked for again, it is the same one. An unknown capsule is looked up first.
     *
     * @param forFollow whether a follow asks, so that the operator does not become an owner
     * @param trafficLeftBytes is what the node may still download; a follow's fetch that needs more is postponed
     */
    record Fetch(
            Bytes32 capsuleId,
            FetchOptions options,
            boolean unlisted,
            boolean forFollow,
            long trafficLeftBytes,
            Ask<Reply<TransferInfo>> ask)
            implements NeedsManifest<TransferInfo> {

        /** Fetches for the operator, or for the cache if the fetch is unlisted. */
        public Fetch(Bytes32 capsuleId, FetchOptions options, boolean unlisted, Ask<Reply<TransferInfo>> ask) {
            this(capsuleId, options, unlisted, false, Long.MAX_VALUE, ask);
        }

        /** Of a copy that is offered to others. */
        public Fetch(Bytes32 capsuleId, FetchOptions options, Ask<Reply<TransferInfo>> ask) {
            this(capsuleId, options, false, ask);
        }
    }

    record CancelFetch(Bytes32 capsuleId, Ask<Reply<Bytes32>> ask) implements StateInput {}

    /** Hands a holder record to another node anonymously, and answers whether that node has taken it. */
    record OfferHolder(NodeId node, byte[] encoded, Ask<Reply<Boolean>> ask) implements StateInput {}

    /** Requests random chunks of a capsule from one node, and answers whether all of them were correct. */
    record AuditHolder(NodeId node, Bytes32 capsuleId, Ask<Reply<Boolean>> ask) implements StateInput {}

    /** Asks how many bytes of a capsule this node has served since its start. */
    record AskUploaded(Bytes32 capsuleId, Ask<Long> ask) implements StateInput, Question {}

    /**
     * Adds to the deny list or removes from it; answered with the number of entries that changed.
     *
     * @param onDisk the capsules that have a file, whole or not
     */
    record Deny(Set<Bytes32> hashes, boolean denied, Set<Bytes32> onDisk, Ask<Reply<Integer>> ask)
            implements StateInput {}

    /** Changes the keys of private capsules. */
    sealed interface OfAccess extends StateInput {

        Ask<Reply<Boolean>> ask();
    }

    /** Lets those who have the key read a private capsule and its patches. The answer is false if no such capsule is known. */
    record Grant(Bytes32 capsuleId, AccessKey key, Ask<Reply<Boolean>> ask) implements OfAccess {}

    /** Says that a zone with this key names these private capsules, each with the node that has released it. */
    record Hint(AccessKey key, Map<Bytes32, NodeId> sources, Ask<Reply<Boolean>> ask) implements OfAccess {}

    /** Ends all serving under the key of a withdrawn zone. */
    record Revoke(AccessKey key, Ask<Reply<Boolean>> ask) implements OfAccess {}

    /** About what stays on the disk, and for whom. */
    sealed interface OfRetention extends StateInput {}

    record Pin(Bytes32 capsuleId, boolean pinned, Ask<Reply<Bytes32>> ask) implements OfRetention {}

    /** @param force whether a copy that only labels need is deleted too */
    record Remove(Bytes32 capsuleId, boolean force, Ask<Reply<Bytes32>> ask) implements OfRetention {

        public Remove(Bytes32 capsuleId, Ask<Reply<Bytes32>> ask) {
            this(capsuleId, false, ask);
        }
    }

    /**
     * Replaces everything that a follow or a label keeps, and is answered with the owner's name. Two empty sets end the owner.
     *
     * @param owner begins with {@link Owners#FOLLOW}, {@link Owners#LABEL} or {@link Owners#FILE}
     * @param needed are never evicted
     * @param spare are evicted after the cache when something else needs their room
     * @param listed whether the owner fetches publicly; its copies become unlisted when only hidden owners remain
     */
    record Claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare, boolean listed, Ask<Reply<String>> ask)
            implements OfRetention {

        /** Claims for an owner that announces nothing. */
        public Claim(String owner, Set<Bytes32> needed, Set<Bytes32> spare, Ask<Reply<String>> ask) {
            this(owner, needed, spare, false, ask);
        }
    }

    /** Sets the cache's limit. The shell sends this at each start, and until then the cache evicts nothing by itself. */
    record LimitCache(long bytes) implements OfRetention {}

    /**
     * @param anyCopy whether the operator has set a limit, which lets the copies that she has fetched be evicted too
     * @param wantedFor is the capsule whose fetch needs the room, and is empty for a publication
     * @param files those with a reservation at their final length
     */
    record MakeRoom(
            long bytes, boolean anyCopy, Optional<Bytes32> wantedFor, List<StoredContent> files, Ask<Eviction> ask)
            implements OfRetention {

        /** Makes room for a publication. */
        public MakeRoom(long bytes, boolean anyCopy, List<StoredContent> files, Ask<Eviction> ask) {
            this(bytes, anyCopy, Optional.empty(), files, ask);
        }
    }

    /** Keeps a capsule from eviction until the lease of this number is closed. Stores nothing, so reading works on a full disk. */
    record OpenLease(long lease, Bytes32 capsuleId, Ask<Reply<Bytes32>> ask) implements OfRetention, Question {}

    /** @param delivered whether its reader got all of the content */
    record CloseLease(long lease, boolean delivered) implements OfRetention, Question {}

    /** Whether this node serves what others have published. */
    record Seeding(boolean seeds) implements OfRetention {}

    /** The local runtime runs a capsule. */
    record ReportRunning(Running capsule, Ask<Reply<Running>> ask) implements StateInput {}

    /** It does so no more; answered with what was reported. */
    record RemoveRunning(Bytes32 capsuleId, Ask<Reply<Running>> ask) implements StateInput {}

    record RecordRoomChanged(RecordRoom room) implements StateInput {}

    /** A question about the state, answered at once. */
    sealed interface Asked extends StateInput, Question {}

    record AskCapsules(CapsuleQuery query, Ask<CapsulePage> ask) implements Asked {}

    /** Asks for the manifests of all patches that a node has published. */
    record AskPatchesOf(NodeId publisher, Ask<List<Manifest>> ask) implements Asked {}

    /** Lists the public capsules whose name begins so, in the order of their names; for the state layer itself. */
    record AskManifestsNamed(String prefix, Optional<Bytes32> after, int limit, Ask<RecordPage<Manifest>> ask)
            implements Asked {}

    record AskCapsule(Bytes32 capsuleId, Ask<Reply<CapsuleInfo>> ask) implements Asked {}

    /** Lists the follows and labels that have claims. */
    record AskOwners(Ask<List<String>> ask) implements Asked {}

    record AskStorage(Ask<StorageInfo> ask) implements Asked {}

    /** Lists the copies, whole or still being fetched, that other nodes may know of. */
    record AskListed(Ask<Set<Bytes32>> ask) implements Asked {}

    /** Asks whether a range may use what an unfinished fetch has stored. */
    record AskPartsReadable(Bytes32 capsuleId, Ask<Boolean> ask) implements Asked {}

    record AskDenied(Ask<List<Bytes32>> ask) implements Asked {}

    /** Refused if the capsule is denied. */
    record AskAllowed(Bytes32 capsuleId, Ask<Reply<Bytes32>> ask) implements Asked {}

    /** @param capsuleId limits the list to the receipts about that capsule */
    record AskReceipts(
            Optional<Bytes32> capsuleId, Optional<Bytes32> after, int limit, Ask<RecordPage<ReceiptFacts>> ask)
            implements Asked {}

    /** Those that the capsule's manifest requires. */
    record AskRequiredReceipts(Bytes32 capsuleId, Ask<List<ReceiptFacts>> ask) implements Asked {}

    record AskReceipt(Bytes32 receiptId, Ask<Reply<ReceiptFacts>> ask) implements Asked {}

    /** The newest first. */
    record AskTransfers(Ask<List<TransferInfo>> ask) implements Asked {}

    record AskTransfer(String transferId, Ask<Reply<TransferInfo>> ask) implements Asked {}

    /** The encoded members of an archived ring. */
    record AskRing(Bytes32 root, Ask<Optional<byte[]>> ask) implements Asked {}

    record AskRoots(Ask<RootsInfo> ask) implements Asked {}

    record AskRunning(Ask<List<Running>> ask) implements Asked {}

    /** Requests may be sent to the far node; comes again when it becomes known by which relays. */
    record SessionOpened(long session, Way way) implements StateInput {}

    /** One whole message from the far node. */
    record SessionReply(long session, byte[] message) implements StateInput {}

    /**
     * An answer is arriving slowly.
     *
     * @param bytes how much more of it has come; 0 if only the gateway has found its line slow
     */
    record SessionProgress(long session, int bytes) implements StateInput {}

    /** Answers {@link StateEffect.Verify} for the reply to one request. The receipts end after the first batch with a false one. */
    record Verified(
            long session,
            int request,
            List<Decoded<Manifest>> manifests,
            List<Decoded<Holder>> holders,
            List<ReceiptChecker.Checked> receipts)
            implements StateInput {}

    /**
     * The stream is gone. The reason is for the operator.
     *
     * @param heldBack whether routing has refused a path that is too short, which the reason then explains
     */
    record SessionEnded(long session, String reason, boolean heldBack) implements StateInput {
        public SessionEnded(long session, String reason) {
            this(session, reason, false);
        }
    }

    /** Which of a transfer's generations are on the disk already. */
    record GenerationsFound(String transferId, BitSet present) implements StateInput {}

    /** Reports how far a long pass over stored content has come: the check of a resumed fetch, a search, or the hash for a proof. */
    record ContentRead(Bytes32 capsuleId, long bytes) implements StateInput {}

    /** These chunks, counted over all generations, were copied from a previous version. They are verified and durable. */
    record ChunksReused(String transferId, BitSet chunks) implements StateInput {}

    /** Reports on {@link StateEffect.ApplyPatches}. */
    sealed interface OfPatches extends StateInput {
        String transferId();
    }

    /** The patches have produced this many bytes so far, including intermediate versions. */
    record PatchesProgressed(String transferId, long writtenBytes) implements OfPatches {}

    /** The result is durable and has these shard hashes, which have not yet been compared with the manifest. */
    record PatchesApplied(String transferId, List<List<Bytes32>> generations) implements OfPatches {}

    record PatchesFailed(String transferId, String reason) implements OfPatches {}

    /** @param reserved false: the room is taken by content that is in use, so asking again may help */
    record RoomAnswered(String transferId, boolean reserved) implements StateInput {}

    /** These generations of a transfer are in its file. */
    record GenerationsStored(String transferId, List<Integer> generations) implements StateInput {
        public GenerationsStored {
            generations = List.copyOf(generations);
        }
    }

    /** A generation could not be written, or there will be no room for it. */
    record StoringFailed(String transferId, FailureCause cause, String sentence) implements StateInput {}

    /** A chunk of a held capsule is missing or damaged on this node's own disk. */
    record ChunkDamaged(Bytes32 capsuleId, int index) implements StateInput {}

    /** Some of the files with content that lay on the disk at the start. */
    record ContentFound(List<ContentFile> files) implements StateInput {
        public ContentFound {
            files = List.copyOf(files);
        }
    }

    /**
     * One file of content.
     *
     * @param manifest what lies beside it as its manifest, of unknown origin
     * @param proof what lies beside it as its attached proof, likewise
     * @param isRecorded whether this node's records tell of any part of it
     */
    record ContentFile(Bytes32 capsuleId, Optional<byte[]> manifest, Optional<byte[]> proof, boolean isRecorded) {
        /** Describes a file without a proof beside it. */
        public ContentFile(Bytes32 capsuleId, Optional<byte[]> manifest, boolean isRecorded) {
            this(capsuleId, manifest, Optional.empty(), isRecorded);
        }
    }

    /**
     * All of them were named.
     *
     * @param recordsLost whether the records knew of no capsule at all
     */
    record ContentListed(boolean recordsLost) implements StateInput {}

    /** The shard hashes of the content that lies there for a capsule; none where it cannot be the capsule's. */
    record ContentChecked(Bytes32 capsuleId, List<List<Bytes32>> generations) implements StateInput {
        public ContentChecked {
            generations = List.copyOf(generations);
        }
    }

    /** Receipts may verify now that did not before: another ring or key is known. */
    record MoreVerifies() implements StateInput {}

    record HolderSigned(Holder holder) implements StateInput {}

    /** The offer is empty if the gateway could not sign. */
    record SwarmOfferSigned(String transferId, Optional<SwarmOffer> offer) implements StateInput {}

    record HolderUnsigned(Bytes32 capsuleId) implements StateInput {}

    record ReceiptIssued(ReceiptFacts receipt) implements StateInput {}

    /** The same at the operator's wish, who is told what became of it. */
    record Attest(ReceiptFacts receipt, Ask<Reply<ReceiptFacts>> ask) implements StateInput, Addition {}

    /** A receipt that was made elsewhere and did not come over the mesh. */
    record ImportReceipt(byte[] encoded, Ask<Reply<ReceiptFacts>> ask) implements StateInput, Addition {}

    /** One whole message on a stream that a far node opened to this one. */
    record ServeRequest(long stream, byte[] message) implements StateInput {}

    /** A stream that a far node had opened to this one has ended. */
    record ServeEnded(long stream) implements StateInput {}
}
