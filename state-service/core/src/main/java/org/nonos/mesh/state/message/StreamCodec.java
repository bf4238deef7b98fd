package org.nonos.mesh.state.message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.message.StreamMessage.GetAbout;
import org.nonos.mesh.state.message.StreamMessage.GetPadding;
import org.nonos.mesh.state.message.StreamMessage.GetRecords;
import org.nonos.mesh.state.message.StreamMessage.GetShard;
import org.nonos.mesh.state.message.StreamMessage.GetSketch;
import org.nonos.mesh.state.message.StreamMessage.GetStarting;
import org.nonos.mesh.state.message.StreamMessage.GetTree;
import org.nonos.mesh.state.message.StreamMessage.OfferRecords;
import org.nonos.mesh.state.message.StreamMessage.OfferReply;
import org.nonos.mesh.state.message.StreamMessage.Offered;
import org.nonos.mesh.state.message.StreamMessage.Padding;
import org.nonos.mesh.state.message.StreamMessage.Records;
import org.nonos.mesh.state.message.StreamMessage.RecordsReply;
import org.nonos.mesh.state.message.StreamMessage.Refusal;
import org.nonos.mesh.state.message.StreamMessage.Refused;
import org.nonos.mesh.state.message.StreamMessage.Shard;
import org.nonos.mesh.state.message.StreamMessage.SketchReply;
import org.nonos.mesh.state.message.StreamMessage.Taken;
import org.nonos.mesh.state.message.StreamMessage.Tree;
import org.nonos.mesh.state.message.StreamMessage.TreeNodes;
import org.nonos.mesh.state.sketch.Sketch;
import org.nonos.mesh.state.sketch.SketchKey;
import org.nonos.mesh.state.tree.Prefix;
import org.nonos.mesh.state.tree.TreeNode;

/**
 * Canonical bytes of stream messages: {@code type u8 | request u32 | body}; {@link MessageFraming} puts the length
 * before. One file, because it is one table.
 */
public final class StreamCodec {

    /** Room for what stands in a message beside a shard's content: its head and its proof, however long. */
    public static final int SHARD_HEAD_BYTES = 1_024;

    /** The longest message: a shard with its proof, or a batch of receipts. */
    public static final int MAX_BYTES = ShardLayout.CHUNK_BYTES + SHARD_HEAD_BYTES;

    public static final int MAX_PREFIXES = 32;

    public static final int MAX_OFFERED = 16;
    public static final int MAX_ACCOMPANIED = 64;
    public static final int MAX_COMPANION_RECEIPTS = 128;

    /** The receipts of a COMPANIONS message have this much room beside their lengths and the holder records. */
    public static final int MAX_COMPANION_RECEIPT_BYTES = 48 * 1_024;

    public static final int RING_PART_BYTES = 64_000;

    /** A power of two, so that a page of the index is a subtree of the shard tree. */
    public static final int INDEX_PAGE_GENERATIONS = 128;

    private static final int MAX_INDEX_SHARDS = INDEX_PAGE_GENERATIONS * Coding.MAX_SHARDS;

    /** Cells of a sketch in one message. */
    public static final int MAX_CELLS = 5_000;

    private static final int GET_TREE = 1;
    private static final int GET_MANIFESTS = 2;
    private static final int GET_RECEIPTS = 3;
    private static final int GET_HOLDERS = 4;
    private static final int GET_CAPSULE_RECEIPTS = 5;
    private static final int OFFER = 6;
    private static final int GET_SHARD = 8;
    private static final int GET_PADDING = 9;
    private static final int GET_SKETCH = 10;
    private static final int GET_STARTING = 11;
    private static final int GET_RING = 12;
    private static final int GET_INDEX = 13;
    private static final int GET_HAVE = 14;
    private static final int GET_ONE_HOLDER = 15;
    private static final int GET_COMPANIONS = 16;
    private static final int TREE_NODES = 129;
    private static final int MANIFESTS = 130;
    private static final int RECEIPTS = 131;
    private static final int HOLDERS = 132;
    private static final int OFFER_REPLY = 134;
    private static final int SHARD = 136;
    private static final int PADDING = 137;
    private static final int SKETCH = 138;
    private static final int RING_PART = 140;
    private static final int INDEX = 141;
    private static final int HAVE = 142;
    private static final int COMPANIONS = 144;
    private static final int REFUSED = 255;

    private static final int EMPTY_NODE = 0;
    private static final int BUCKET_NODE = 1;
    private static final int INNER_NODE = 2;

    /** By their numbers in OFFER and its reply. */
    private static final List<Records> OFFERED_KINDS = List.of(Records.MANIFESTS, Records.RECEIPTS, Records.HOLDERS);

    private static final List<Taken> OUTCOMES = List.of(Taken.NEW, Taken.KNOWN, Taken.LEFT);

    private StreamCodec() {}

    public static byte[] encode(StreamMessage message) {
        ByteWriter writer = new ByteWriter(message instanceof Shard shard ? shard.messageBytes() : 256);
        switch (message) {
            case GetTree(int request, Tree tree, List<Prefix> prefixes) -> {
                head(writer, GET_TREE, request).u8(tree.wireNumber()).u8(prefixes.size());
                prefixes.forEach(prefix -> writePrefix(writer, prefix));
            }
            case TreeNodes(int request, List<TreeNode> nodes) -> {
                head(writer, TREE_NODES, request).u8(nodes.size());
                nodes.forEach(node -> writeNode(writer, node));
            }
            case GetSketch(int request, Tree tree, Prefix prefix, SketchKey key, int first, int cells) -> {
                writePrefix(head(writer, GET_SKETCH, request).u8(tree.wireNumber()), prefix);
                key.write(writer).u32(first).u16(cells);
            }
            case SketchReply(int request, int keys, Sketch sketch) ->
                sketch.write(head(writer, SKETCH, request).u32(keys));
            case GetStarting(int request, Records records, List<Long> starts) -> {
                head(writer, GET_STARTING, request)
                        .u8(treeOf(records).wireNumber())
                        .u8(starts.size());
                starts.forEach(writer::i64);
            }
            case GetRecords(int request, Records records, List<Bytes32> ids) -> {
                int type = switch (records) {
                    case MANIFESTS -> GET_MANIFESTS;
                    case RECEIPTS -> GET_RECEIPTS;
                    case HOLDERS -> GET_ONE_HOLDER;
                };
                writeHashes(head(writer, type, request), ids);
            }
            case GetAbout(int request, Records records, Bytes32 capsule) ->
                head(writer, records == Records.HOLDERS ? GET_HOLDERS : GET_CAPSULE_RECEIPTS, request)
                        .bytes32(capsule);
            case RecordsReply(int request, Records records, List<byte[]> encoded) -> {
                int type = switch (records) {
                    case MANIFESTS -> MANIFESTS;
                    case RECEIPTS -> RECEIPTS;
                    case HOLDERS -> HOLDERS;
                };
                writeRecords(head(writer, type, request), encoded);
            }
            case StreamMessage.GetCompanions(int request, List<Bytes32> ids) ->
                writeHashes(head(writer, GET_COMPANIONS, request), ids);
            case StreamMessage.Companions(int request, List<byte[]> holders, List<byte[]> receipts) -> {
                writeRecords(head(writer, COMPANIONS, request), holders);
                writeRecords(writer, receipts);
            }
            case GetShard(int request, Bytes32 capsule, int generation, int shard) ->
                head(writer, GET_SHARD, request)
                        .bytes32(capsule)
                        .u32(generation)
                        .u8(shard);
            case OfferRecords(int request, List<Offered> records) -> {
                head(writer, OFFER, request).u16(records.size());
                records.forEach(record ->
                        writer.u8(OFFERED_KINDS.indexOf(record.kind())).var(record.encoded()));
            }
            case OfferReply(int request, List<Taken> outcomes) -> {
                head(writer, OFFER_REPLY, request).u16(outcomes.size());
                outcomes.forEach(outcome -> writer.u8(OUTCOMES.indexOf(outcome)));
            }
            case StreamMessage.GetRing(int request, Bytes32 root, int part) ->
                head(writer, GET_RING, request).bytes32(root).u8(part);
            case StreamMessage.RingPart(int request, byte[] bytes) ->
                head(writer, RING_PART, request).var(bytes);
            case StreamMessage.GetIndex(int request, Bytes32 capsule, int page) ->
                head(writer, GET_INDEX, request).bytes32(capsule).u32(page);
            case StreamMessage.Index index -> fill(writeIndex(writer, index), index.messageBytes());
            case StreamMessage.GetHave asked -> SwarmCodec.write(head(writer, GET_HAVE, asked.request()), asked);
            case StreamMessage.Have have -> SwarmCodec.write(head(writer, HAVE, have.request()), have);
            case Shard shard -> fill(writeShardHead(writer, shard).bytes(shard.content()), shard.messageBytes());
            case GetPadding(int request, Bytes32 capsule) ->
                head(writer, GET_PADDING, request).bytes32(capsule);
            case Padding(int request, int messageBytes) -> fill(head(writer, PADDING, request), messageBytes);
            case Refused(int request, Refusal refusal) ->
                head(writer, REFUSED, request).u8(refusal.wireNumber());
        }
        return writer.toArray();
    }

    /** What {@link #encode} gives, cut so that a shard's content is not copied. */
    public static List<byte[]> encodeInPieces(StreamMessage message) {
        if (!(message instanceof Shard shard)) {
            return List.of(encode(message));
        }
        byte[] head = writeShardHead(new ByteWriter(SHARD_HEAD_BYTES), shard).toArray();
        return List.of(head, shard.content(), new byte[shard.messageBytes() - head.length - shard.content().length]);
    }

    /** From bytes of unknown origin; refuses what is not canonical. */
    public static Decoded<StreamMessage> decode(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            return Decoded.refused("message-too-long", bytes.length + " bytes, at most " + MAX_BYTES);
        }
        ByteReader reader = new ByteReader(bytes);
        int type = reader.u8();
        int request = smallNumber(reader);
        StreamMessage message = switch (type) {
            case GET_TREE -> new GetTree(request, readTree(reader), readPrefixes(reader));
            case GET_SKETCH ->
                new GetSketch(
                        request,
                        readTree(reader),
                        readPrefix(reader),
                        SketchKey.read(reader),
                        smallNumber(reader),
                        readCount(reader, MAX_CELLS));
            case SKETCH -> new SketchReply(request, smallNumber(reader), Sketch.read(reader, MAX_CELLS));
            case GET_STARTING -> readStarting(reader, request);
            case TREE_NODES -> new TreeNodes(request, readNodes(reader));
            case GET_MANIFESTS ->
                new GetRecords(request, Records.MANIFESTS, readHashes(reader, Records.MANIFESTS.most()));
            case GET_RECEIPTS -> new GetRecords(request, Records.RECEIPTS, readHashes(reader, Records.RECEIPTS.most()));
            case GET_ONE_HOLDER -> new GetRecords(request, Records.HOLDERS, readHashes(reader, Records.HOLDERS.most()));
            case GET_HOLDERS -> new GetAbout(request, Records.HOLDERS, reader.bytes32());
            case GET_CAPSULE_RECEIPTS -> new GetAbout(request, Records.RECEIPTS, reader.bytes32());
            case MANIFESTS -> new RecordsReply(request, Records.MANIFESTS, readRecords(reader, Records.MANIFESTS));
            case RECEIPTS -> new RecordsReply(request, Records.RECEIPTS, readRecords(reader, Records.RECEIPTS));
            case HOLDERS -> new RecordsReply(request, Records.HOLDERS, readRecords(reader, Records.HOLDERS));
            case GET_COMPANIONS -> new StreamMessage.GetCompanions(request, readHashes(reader, MAX_ACCOMPANIED));
            case COMPANIONS ->
                new StreamMessage.Companions(
                        request,
                        readRecords(reader, Records.HOLDERS, MAX_ACCOMPANIED),
                        readRecords(reader, Records.RECEIPTS, MAX_COMPANION_RECEIPTS));
            case GET_SHARD -> new GetShard(request, reader.bytes32(), smallNumber(reader), reader.u8());
            case OFFER -> new OfferRecords(request, readList(reader, MAX_OFFERED, () -> readOffered(reader)));
            case OFFER_REPLY ->
                new OfferReply(request, readList(reader, MAX_OFFERED, () -> readOneOf(reader, OUTCOMES)));
            case SHARD -> readShard(reader, request, bytes.length);
            case GET_RING -> new StreamMessage.GetRing(request, reader.bytes32(), reader.u8());
            case RING_PART -> new StreamMessage.RingPart(request, reader.var(RING_PART_BYTES));
            case GET_INDEX -> new StreamMessage.GetIndex(request, reader.bytes32(), smallNumber(reader));
            case INDEX -> readIndex(reader, request, bytes.length);
            case GET_HAVE -> SwarmCodec.readGetHave(reader, request);
            case HAVE -> SwarmCodec.readHave(reader, request);
            case GET_PADDING -> new GetPadding(request, reader.bytes32());
            case PADDING -> {
                readZeros(reader);
                yield new Padding(request, bytes.length);
            }
            default -> new Refused(request, readRefusal(reader, type));
        };
        return reader.finish(() -> message);
    }

    /** The request number of a message that may not be understood otherwise; -1 when not even that is there. */
    public static int requestOf(byte[] bytes) {
        ByteReader reader = new ByteReader(bytes);
        reader.u8();
        int request = smallNumber(reader);
        return reader.failed() ? -1 : request;
    }

    private static ByteWriter head(ByteWriter writer, int type, int request) {
        return writer.u8(type).u32(request);
    }

    private static void writeHashes(ByteWriter writer, List<Bytes32> hashes) {
        writer.u16(hashes.size());
        hashes.forEach(writer::bytes32);
    }

    private static void writeRecords(ByteWriter writer, List<byte[]> encoded) {
        writer.u16(encoded.size());
        encoded.forEach(writer::var);
    }

    private static ByteWriter writeShardHead(ByteWriter writer, Shard shard) {
        head(writer, SHARD, shard.request());
        writer.u8(shard.neighbours().size());
        shard.neighbours().forEach(writer::bytes32);
        writer.u8(shard.path().size());
        shard.path().forEach(writer::bytes32);
        return writer.u32(shard.content().length);
    }

    private static ByteWriter writeIndex(ByteWriter writer, StreamMessage.Index index) {
        writeHashes(head(writer, INDEX, index.request()), index.hashes());
        writer.u16(index.checksums().size());
        index.checksums().forEach(writer::i64);
        writer.u8(index.path().size());
        index.path().forEach(writer::bytes32);
        return writer;
    }

    private static void fill(ByteWriter writer, int messageBytes) {
        writer.bytes(new byte[messageBytes - writer.size()]);
    }

    private static void writePrefix(ByteWriter writer, Prefix prefix) {
        writer.u8(prefix.depth());
        for (int i = 0; i < prefix.depth(); i += 2) {
            writer.u8(prefix.digit(i) << 4 | (i + 1 < prefix.depth() ? prefix.digit(i + 1) : 0));
        }
    }

    private static void writeNode(ByteWriter writer, TreeNode node) {
        switch (node) {
            case TreeNode.Empty() -> writer.u8(EMPTY_NODE);
            case TreeNode.Bucket(List<Bytes32> keys) -> {
                writer.u8(BUCKET_NODE).u8(keys.size());
                keys.forEach(writer::bytes32);
            }
            case TreeNode.Inner(List<Bytes32> children) -> {
                writer.u8(INNER_NODE);
                children.forEach(writer::bytes32);
            }
        }
    }

    private static int smallNumber(ByteReader reader) {
        long value = reader.u32();
        if (value > Integer.MAX_VALUE) {
            reader.fail("number-too-large", "above 2^31 at " + (reader.position() - 4));
            return 0;
        }
        return (int) value;
    }

    private static int readCount(ByteReader reader, int most) {
        int count = reader.u16();
        if (!reader.failed() && (count < 1 || count > most)) {
            reader.fail("bad-count", count + " things, allowed are 1 to " + most);
        }
        return reader.failed() ? 0 : count;
    }

    private static <T> List<T> readList(ByteReader reader, int most, Supplier<T> next) {
        int count = readCount(reader, most);
        List<T> all = new ArrayList<>();
        for (int i = 0; i < count && !reader.failed(); i++) {
            all.add(next.get());
        }
        return all;
    }

    private static List<Bytes32> readHashes(ByteReader reader, int most) {
        return readList(reader, most, reader::bytes32);
    }

    private static Offered readOffered(ByteReader reader) {
        Records kind = readOneOf(reader, OFFERED_KINDS);
        return new Offered(kind, reader.var(kind.longestBytes()));
    }

    static <T> T readOneOf(ByteReader reader, List<T> all) {
        int number = reader.u8();
        if (number >= all.size()) {
            reader.fail("unknown-kind", "number " + number + ", known are 0 to " + (all.size() - 1));
            return all.getFirst();
        }
        return all.get(number);
    }

    private static Tree treeOf(Records records) {
        return records == Records.MANIFESTS ? Tree.MANIFESTS : Tree.RECEIPTS;
    }

    private static GetStarting readStarting(ByteReader reader, int request) {
        Records records = readTree(reader) == Tree.MANIFESTS ? Records.MANIFESTS : Records.RECEIPTS;
        int count = reader.u8();
        if (!reader.failed() && (count < 1 || count > records.most())) {
            reader.fail("bad-count", count + " things, allowed are 1 to " + records.most());
        }
        List<Long> starts = new ArrayList<>();
        for (int i = 0; i < count && !reader.failed(); i++) {
            starts.add(reader.i64());
        }
        return new GetStarting(request, records, starts);
    }

    private static List<byte[]> readRecords(ByteReader reader, Records records) {
        return readRecords(reader, records, records.most());
    }

    private static List<byte[]> readRecords(ByteReader reader, Records records, int most) {
        int count = reader.u16();
        if (count > most) {
            reader.fail("bad-count", count + " records, at most " + most);
        }
        List<byte[]> encoded = new ArrayList<>();
        for (int i = 0; i < count && !reader.failed(); i++) {
            encoded.add(reader.var(records.longestBytes()));
        }
        return encoded;
    }

    private static Shard readShard(ByteReader reader, int request, int messageBytes) {
        List<Bytes32> neighbours = readShortList(reader, Coding.MAX_SHARDS - 1);
        List<Bytes32> path = readShortList(reader, ShardTree.MAX_PATH);
        int length = smallNumber(reader);
        if (!reader.failed() && (length < 1 || length > ShardLayout.CHUNK_BYTES)) {
            reader.fail("bad-shard-length", "a shard of " + Plurals.count(length, "byte"));
        }
        byte[] content = reader.bytes(length);
        readZeros(reader);
        return new Shard(request, neighbours, path, content, messageBytes);
    }

    private static StreamMessage.Index readIndex(ByteReader reader, int request, int messageBytes) {
        List<Bytes32> hashes = readHashes(reader, MAX_INDEX_SHARDS);
        List<Long> checksums = readList(reader, MAX_INDEX_SHARDS, reader::i64);
        List<Bytes32> path = readShortList(reader, ShardTree.MAX_PATH);
        readZeros(reader);
        return new StreamMessage.Index(request, hashes, checksums, path, messageBytes);
    }

    private static List<Bytes32> readShortList(ByteReader reader, int most) {
        int count = reader.u8();
        if (count > most) {
            reader.fail("bad-count", count + " hashes, at most " + most);
        }
        List<Bytes32> hashes = new ArrayList<>();
        for (int i = 0; i < count && !reader.failed(); i++) {
            hashes.add(reader.bytes32());
        }
        return hashes;
    }

    private static void readZeros(ByteReader reader) {
        byte[] rest = reader.bytes(reader.remaining());
        if (Arrays.mismatch(rest, new byte[rest.length]) >= 0) {
            reader.fail("not-canonical", "padding that is not zero");
        }
    }

    private static Tree readTree(ByteReader reader) {
        int number = reader.u8();
        for (Tree tree : Tree.values()) {
            if (tree.wireNumber() == number) {
                return tree;
            }
        }
        reader.fail("unknown-tree", "tree " + number);
        return Tree.MANIFESTS;
    }

    private static List<Prefix> readPrefixes(ByteReader reader) {
        int count = reader.u8();
        if (!reader.failed() && (count < 1 || count > MAX_PREFIXES)) {
            reader.fail("bad-count", count + " prefixes, allowed are 1 to " + MAX_PREFIXES);
        }
        List<Prefix> prefixes = new ArrayList<>();
        for (int i = 0; i < count && !reader.failed(); i++) {
            prefixes.add(readPrefix(reader));
        }
        return prefixes;
    }

    private static Prefix readPrefix(ByteReader reader) {
        int depth = reader.u8();
        if (depth > Prefix.MAX_DEPTH) {
            reader.fail("bad-prefix", depth + " half-bytes, at most " + Prefix.MAX_DEPTH);
            return Prefix.ROOT;
        }
        String digits = HexFormat.of().formatHex(reader.bytes((depth + 1) / 2));
        if (reader.failed() || digits.length() == depth) {
            return reader.failed() ? Prefix.ROOT : new Prefix(digits);
        }
        if (digits.charAt(depth) != '0') {
            reader.fail("bad-prefix", "the half-byte after the prefix is not zero");
        }
        return new Prefix(digits.substring(0, depth));
    }

    private static List<TreeNode> readNodes(ByteReader reader) {
        int count = reader.u8();
        if (!reader.failed() && (count < 1 || count > MAX_PREFIXES)) {
            reader.fail("bad-count", count + " nodes, allowed are 1 to " + MAX_PREFIXES);
        }
        List<TreeNode> nodes = new ArrayList<>();
        for (int i = 0; i < count && !reader.failed(); i++) {
            nodes.add(readNode(reader));
        }
        return nodes;
    }

    private static TreeNode readNode(ByteReader reader) {
        return switch (reader.u8()) {
            case EMPTY_NODE -> new TreeNode.Empty();
            case BUCKET_NODE -> readBucket(reader);
            case INNER_NODE -> readInner(reader);
            default -> {
                reader.fail("unknown-node", "a tree node of unknown kind");
                yield new TreeNode.Empty();
            }
        };
    }

    private static TreeNode readInner(ByteReader reader) {
        List<Bytes32> children = new ArrayList<>();
        for (int i = 0; i < TreeNode.FAN_OUT; i++) {
            children.add(reader.bytes32());
        }
        return new TreeNode.Inner(children);
    }

    private static TreeNode readBucket(ByteReader reader) {
        int count = reader.u8();
        if (count < 1 || count > TreeNode.BUCKET_KEYS) {
            reader.fail("bad-count", count + " keys in a bucket");
            return new TreeNode.Empty();
        }
        List<Bytes32> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Bytes32 key = reader.bytes32();
            if (!reader.failed() && !keys.isEmpty() && keys.getLast().compareTo(key) >= 0) {
                reader.fail("not-canonical", "keys of a bucket are not ascending");
            }
            keys.add(key);
        }
        return new TreeNode.Bucket(keys);
    }

    private static Refusal readRefusal(ByteReader reader, int type) {
        if (type != REFUSED) {
            reader.fail("unknown-message", "message type " + type);
            return Refusal.NOT_UNDERSTOOD;
        }
        int number = reader.u8();
        return Arrays.stream(Refusal.values())
                .filter(refusal -> refusal.wireNumber() == number)
                .findFirst()
                .orElse(Refusal.NOT_UNDERSTOOD);
    }
}
