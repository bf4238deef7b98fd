package org.nonos.mesh.gateway.service.call;

import com.google.protobuf.ByteString;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.local.state.PageRequest;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Reads what callers name in paths and queries, and writes ids the same way everywhere. */
public final class Params {

    /** Items on a page. */
    public static final int MAX_LIMIT = PagedList.MAX_LIMIT;

    private Params() {}

    /** Sixty-four hexadecimal digits, however they were pasted. */
    public static ByteString id(String text, String what) {
        return TypedId.parse(text)
                .asOptional()
                .map(bytes -> ByteString.copyFrom(bytes.toArray()))
                .orElseThrow(() -> CallFailure.badRequest(
                        ErrorCodes.BAD_ID, "The id of a " + what + " must be 64 hexadecimal digits."));
    }

    /** As {@link #id}. */
    public static Bytes32 capsule(String text) {
        return Bytes32.of(id(text, "capsule").toByteArray());
    }

    /** A shorter id or other digits that are shown in lower case and without space, however they were pasted. */
    public static String word(String text) {
        return TypedText.word(text).toLowerCase(Locale.ROOT);
    }

    /** An onion address, or the node id in hexadecimal digits. */
    public static NodeId node(@Nullable String text) {
        return NodeId.parse(Objects.requireNonNullElse(text, ""))
                .asOptional()
                .orElseThrow(
                        () -> CallFailure.badRequest(
                                ErrorCodes.BAD_NODE,
                                "Give the node as its onion address, or as 64 hexadecimal digits. The mesh command also takes what mesh peers shows for a known node."));
    }

    /** One that the admin API allows. */
    public static int limit(int limit) {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw CallFailure.badRequest(ErrorCodes.BAD_LIMIT, "limit must be 1 to " + MAX_LIMIT + ".");
        }
        return limit;
    }

    /** What to ask the state layer for: one item more than is shown, since only that tells whether a page follows. */
    public static PageRequest page(int limit, String cursor) {
        return PageRequest.newBuilder()
                .setLimit(limit(limit) + 1)
                .setCursor(idCursor(cursor))
                .build();
    }

    /** Of a list in the order of ids of 32 bytes. */
    public static String idCursor(String cursor) {
        return cursor(cursor, text -> TypedId.parse(text).asOptional().map(Bytes32::hex));
    }

    /** Of a list in the order of onion addresses. */
    public static String nodeCursor(String cursor) {
        return cursor(
                cursor,
                text -> NodeId.parse(text)
                        .asOptional()
                        .map(node -> node.onionAddress().text()));
    }

    /**
     * The key of the last item of the page before; empty for the first page.
     *
     * @param read empty for what is no key of that list: passed on, it would make an empty page of a slip
     */
    public static String cursor(String cursor, Function<String, Optional<String>> read) {
        return cursor.isEmpty()
                ? ""
                : read.apply(cursor)
                        .orElseThrow(() -> CallFailure.badRequest(
                                ErrorCodes.BAD_CURSOR, "cursor must be the nextCursor of the previous page."));
    }

    /** Lower-case digits. */
    public static String hex(ByteString bytes) {
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    /** Empty for what is no node id. */
    public static String onion(ByteString nodeId) {
        return NodeId.decode(nodeId.toByteArray())
                .asOptional()
                .map(node -> node.onionAddress().text())
                .orElse("");
    }
}
