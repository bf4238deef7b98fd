package org.nonos.mesh.apps.releases.label;

import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Records one move of a label.
 *
 * @param source is the revision that an undo restored or the label that was promoted, and is otherwise empty
 * @param token is the id of the publish token that has made the move, and is empty for the operator
 */
public record Revision(
        long number,
        long atMillis,
        Contents contents,
        Cause cause,
        String source,
        ReleaseCost cost,
        String token,
        Outcome outcome) {

    public Revision(long number, long atMillis, Contents contents, Cause cause, String source, ReleaseCost cost) {
        this(number, atMillis, contents, cause, source, cost, "", Outcome.UNKNOWN);
    }

    /** Says how the reporting servers have fared with a revision. The names of these constants are stored on disk. */
    public enum Outcome {
        /** No server has reported. */
        UNKNOWN,
        PENDING,
        COMPLETE,
        FAILED,
        /** The rollout has completed, and the release has later failed on a server that runs it. */
        UNHEALTHY;

        public boolean hasCompleted() {
            return this == COMPLETE || this == UNHEALTHY;
        }

        public boolean hasFailed() {
            return this == FAILED || this == UNHEALTHY;
        }
    }

    public Revision(long number, long atMillis, Contents contents, Cause cause, String source) {
        this(number, atMillis, contents, cause, source, ReleaseCost.UNKNOWN);
    }

    /** The names of these constants are stored on disk. */
    public enum Cause {
        PUBLISH,
        SET,
        UNDO,
        PROMOTE,
        /** The label was found at this capsule, after an upgrade, a recovery or a crash. */
        FOUND
    }

    /** Holds what the history remembers of a capsule, even after its copy and its manifest are gone. */
    public record Contents(Bytes32 id, String name, String version, long bytes, int files) {
        public static Contents unknown(Bytes32 id) {
            return new Contents(id, "", "", 0, ReleaseStore.UNCOUNTED);
        }

        public static Contents of(ReleaseStore.Capsule capsule, int files) {
            return new Contents(capsule.id(), capsule.name(), capsule.version(), capsule.bytes(), files);
        }
    }

    public Bytes32 capsule() {
        return contents.id();
    }

    public Revision with(Contents known) {
        return new Revision(number, atMillis, known, cause, source, cost, token, outcome);
    }

    Revision with(ReleaseCost known) {
        return new Revision(number, atMillis, contents, cause, source, known, token, outcome);
    }

    Revision with(String tokenId, Outcome known) {
        return new Revision(number, atMillis, contents, cause, source, cost, tokenId, known);
    }

    void write(ByteWriter out) {
        out.u63(number).i64(atMillis);
        out.bytes32(capsule())
                .text(contents.name())
                .text(contents.version())
                .u63(contents.bytes())
                .i64(contents.files());
        out.text(cause.name()).text(source);
    }

    static Revision read(ByteReader in) {
        int max = RowFormat.MAX_LENGTH;
        return new Revision(
                in.u63(),
                in.i64(),
                new Contents(in.bytes32(), in.text(max), in.text(max), in.u63(), (int) in.i64()),
                Cause.valueOf(in.text(max)),
                in.text(max));
    }
}
