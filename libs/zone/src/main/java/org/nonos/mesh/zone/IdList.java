package org.nonos.mesh.zone;

import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/** The wire form of a short list of distinct ids: a count, then 32 bytes each. */
final class IdList {

    private IdList() {}

    static List<Bytes32> read(ByteReader in, int maxCount) {
        int count = in.u8();
        List<Bytes32> ids = Stream.generate(in::bytes32)
                .limit(Math.min(count, maxCount))
                .distinct()
                .toList();
        if (ids.size() != count) {
            in.fail("bad-list", "a list repeats an id or has more than " + maxCount);
        }
        return ids;
    }

    static ByteWriter write(ByteWriter out, List<Bytes32> ids) {
        out.u8(ids.size());
        ids.forEach(out::bytes32);
        return out;
    }
}
