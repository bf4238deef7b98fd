package org.nonos.mesh.state.message;

import java.util.BitSet;
import java.util.List;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.sketch.Sketch;
import org.nonos.mesh.state.sketch.SketchKey;
import org.nonos.mesh.state.tree.Prefix;
import org.nonos.mesh.state.tree.TreeNode;

/** A request or reply on a stream between two state layers. Layout: {@code docs/spec/state.md}. */
public sealed interface StreamMessage {

    /** Chosen by who asks; the reply carries it back. 0 to 2^31-1. */
    int request();

    /** The trees that nodes reconcile. */
    enum Tree {
        MANIFESTS(2),
        RECEIPTS(3);

        private final int wireNumber;

        Tree(int wireNumber) {
            this.wireNumber = wireNumber;
        }

        int wireNumber() {
            return wireNumber;
        }
    }

    /** What a batch of records holds, with the most records of it in one reply and the longest record in bytes. */
    enum Records {
        MANIFESTS(32, 512),
        RECEIPTS(16, 4_096),
        HOLDERS(32, 256);

        private final int most;
        private final int longestBytes;

        Records(int most, int longestBytes) {
            this.most = most;
            this.longestBytes = longestBytes;
        }

        public int most() {
            return most;
        }

        public int longestBytes() {
            return longestBytes;
        }
    }

    /** Why a request is not served. */
    enum Refusal {
        /** The capsule, or this part of it, is not here. */
        NOT_HELD(1),
        /** The request makes no sense here, is of a newer version, or names a parity whose published hash is false. */
        NOT_UNDERSTOOD(2),
        /** A busy holder leaves this request to the swarm. Only a stream that has sent {@link GetHave} gets this answer. */
        BUSY(3);

        private final int wireNumber;

        Refusal(int wireNumber) {
            this.wireNumber = wireNumber;
        }

        int wireNumber() {
            return wireNumber;
        }
    }

    /** Asks what stands at 1 to {@value StreamCodec#MAX_PREFIXES} places of a tree. */
    record GetTree(int request, Tree tree, List<Prefix> prefixes) implements StreamMessage {}

    /** One node per prefix asked for, in that order. */
    record TreeNodes(int request, List<TreeNode> nodes) implements StreamMessage {}

    /**
     * Asks for cells of a sketch of what the receiver's tree has under a prefix.
     *
     * @param key chosen by who asks
     * @param first number of the first cell
     * @param cells 1 to {@value StreamCodec#MAX_CELLS}
     */
    record GetSketch(int request, Tree tree, Prefix prefix, SketchKey key, int first, int cells)
            implements StreamMessage {}

    /**
     * The cells asked for.
     *
     * @param keys how many keys the tree has there, 0 to 2^31-1
     */
    record SketchReply(int request, int keys, Sketch sketch) implements StreamMessage {}

    /**
     * Asks for manifests or receipts by the first eight bytes of their ids, which is what a sketch tells: 1 to {@link
     * Records#most()}.
     */
    record GetStarting(int request, Records records, List<Long> starts) implements StreamMessage {}

    /** Asks for manifests or receipts by id, or for one holder record of each capsule: 1 to {@link Records#most()}. */
    record GetRecords(int request, Records records, List<Bytes32> ids) implements StreamMessage {}

    /** Asks for a capsule's holder records, or for its receipts. */
    record GetAbout(int request, Records records, Bytes32 capsuleId) implements StreamMessage {}

    /** Those that are there, each in its own encoding; what is not there is left out. */
    record RecordsReply(int request, Records records, List<byte[]> encoded) implements StreamMessage {}

    /** Asks for the records that belong with the manifests of 1 to {@value StreamCodec#MAX_ACCOMPANIED} capsules. */
    record GetCompanions(int request, List<Bytes32> capsuleIds) implements StreamMessage {}

    /**
     * Answers {@link GetCompanions}. What is missing or does not fit is left out.
     *
     * @param holders one holder record of each capsule
     * @param receipts at most {@value StreamCodec#MAX_COMPANION_RECEIPTS} pending receipts that the manifests require
     */
    record Companions(int request, List<byte[]> holders, List<byte[]> receipts) implements StreamMessage {}

    /** Asks for one shard of a capsule: chunks of a generation come first, then its parities. */
    record GetShard(int request, Bytes32 capsuleId, int generation, int shard) implements StreamMessage {}

    /**
     * A shard with what proves it.
     *
     * @param neighbours hashes of the generation's other shards in order
     * @param path from the generation to the root of the capsule's tree
     * @param content 1 to 65,536 bytes
     * @param messageBytes length of the whole message, filled up with zeros
     */
    record Shard(int request, List<Bytes32> neighbours, List<Bytes32> path, byte[] content, int messageBytes)
            implements StreamMessage {}

    /** Asks for an answer as long as one with a shard of the capsule, so that the transfer fills its size class. */
    record GetPadding(int request, Bytes32 capsuleId) implements StreamMessage {}

    /** Nothing, in a message of this length. */
    record Padding(int request, int messageBytes) implements StreamMessage {}

    /** Hands records to one of their storers: 1 to {@value StreamCodec#MAX_OFFERED}. */
    record OfferRecords(int request, List<Offered> records) implements StreamMessage {}

    /** One of them, in its own encoding. */
    record Offered(Records kind, byte[] encoded) {}

    /** What became of each, in order. */
    record OfferReply(int request, List<Taken> outcomes) implements StreamMessage {}

    /** What a storer did with a record. */
    enum Taken {
        NEW,
        KNOWN,
        LEFT
    }

    /** The request is not served; the stream goes on. */
    record Refused(int request, Refusal refusal) implements StreamMessage {}

    /** Asks for a part of an archived ring's encoded members, counted from 0. */
    record GetRing(int request, Bytes32 root, int part) implements StreamMessage {}

    /** Every part but the last has {@value StreamCodec#RING_PART_BYTES} bytes. */
    record RingPart(int request, byte[] bytes) implements StreamMessage {}

    /** Asks for a page of a capsule's index, counted from 0. */
    record GetIndex(int request, Bytes32 capsuleId, int page) implements StreamMessage {}

    /**
     * Describes up to {@value StreamCodec#INDEX_PAGE_GENERATIONS} generations.
     *
     * @param hashes of all their shards, in order
     * @param checksums the rolling checksums of all their chunks, in order
     * @param path from the page's subtree to the root of the capsule's tree
     * @param messageBytes length of the whole message, filled up with zeros
     */
    record Index(int request, List<Bytes32> hashes, List<Long> checksums, List<Bytes32> path, int messageBytes)
            implements StreamMessage {}

    /** A fetch uses these values to tell a busy holder how much it needs from that holder. */
    enum Need {
        /** The fetch knows of no crowd, and has already sent requests that a busy holder should decline. */
        UNAWARE,
        /** The fetch takes the generations that the holder has sent to nobody. */
        UNSENT,
        /** The fetch also takes generations that were sent a while ago, because its other sources lack them. */
        MISSING,
        /** The swarm serves the fetch too slowly, so the holder must decline nothing. */
        EVERYTHING
    }

    /** A node uses these values to say how it serves a capsule to the fetch that has asked. */
    enum Role {
        /** The node holds the whole capsule and serves every request. */
        HOLDER,
        /** The node holds the whole capsule, but a crowd wants it, so the node sends each generation about once. */
        BUSY_HOLDER,
        /** The node is fetching the capsule or has just finished, and serves all that it has. */
        MEMBER
    }

    /**
     * Asks which generations a node offers, and who else offers some.
     *
     * @param ticket is a random number that all legs of one fetch use at this node
     * @param page selects the bitmap that begins at generation {@code page * }{@value SwarmCodec#PAGE_GENERATIONS}
     * @param offer is the asker's encoded {@link SwarmOffer} if it joins the swarm, and otherwise empty
     */
    record GetHave(int request, Bytes32 capsuleId, long ticket, Need need, int page, byte[] offer)
            implements StreamMessage {}

    /**
     * Answers {@link GetHave}. Everything in the answer is advice, which the fetch need not believe.
     *
     * @param admitted is false if the node has enough fetches to serve and asks this one to go elsewhere
     * @param shardsPerSecond is the rate that each fetch would get if the whole crowd asked this busy holder
     * @param generations is counted from the start of the page, and is empty in the role {@link Role#HOLDER}
     * @param referrals are the encoded {@link SwarmOffer}s of other nodes
     */
    record Have(
            int request, Role role, boolean admitted, int shardsPerSecond, BitSet generations, List<byte[]> referrals)
            implements StreamMessage {}
}
