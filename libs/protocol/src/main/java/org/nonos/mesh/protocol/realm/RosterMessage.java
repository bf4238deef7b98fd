package org.nonos.mesh.protocol.realm;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

/** Linked members exchange their {@link KeyReport}s with these messages. */
public sealed interface RosterMessage {

    int SLICES = 64;
    int MAX_REPORTS = 64;
    int MAX_BYTES = 2 + MAX_REPORTS * (Short.BYTES + KeyReport.MAX_BYTES);

    /** Has one digest for each of the {@link #SLICES} slices of the sender's reports. */
    record Summary(List<Long> digests) implements RosterMessage {}

    /** Carries at most {@link #MAX_REPORTS} reports, whose signatures have not been checked. */
    record Reports(List<KeyReport> reports) implements RosterMessage {}

    default byte[] encode() {
        ByteWriter out = new ByteWriter();
        switch (this) {
            case Summary(List<Long> digests) -> {
                out.u8(1);
                digests.forEach(out::i64);
            }
            case Reports(List<KeyReport> reports) -> {
                out.u8(2).u8(reports.size());
                reports.forEach(it -> out.var(it.encode()));
            }
        }
        return out.toArray();
    }

    static Decoded<RosterMessage> decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        return switch (in.u8()) {
            case 1 -> {
                List<Long> digests = Stream.generate(in::i64).limit(SLICES).toList();
                yield in.finish(() -> new Summary(digests));
            }
            case 2 -> readReports(in);
            default -> Decoded.refused("unknown-message", "this release does not know that roster message");
        };
    }

    private static Decoded<RosterMessage> readReports(ByteReader in) {
        int count = in.u8();
        if (count > MAX_REPORTS) {
            in.fail("too-many-reports", "a message has at most " + MAX_REPORTS + " reports");
        }
        List<KeyReport> reports = new ArrayList<>();
        while (reports.size() < count && !in.failed()) {
            switch (KeyReport.decode(in.var(KeyReport.MAX_BYTES))) {
                case Decoded.Ok<KeyReport>(KeyReport report) -> reports.add(report);
                case Decoded.Refused<KeyReport>(String code, String detail) -> in.fail(code, detail);
            }
        }
        return in.finish(() -> new Reports(List.copyOf(reports)));
    }
}
