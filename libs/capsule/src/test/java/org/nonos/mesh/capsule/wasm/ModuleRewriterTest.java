package org.nonos.mesh.capsule.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.capsule.TestModules;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Decoded;

@Tag("slow")
class ModuleRewriterTest {
    private static String verdict(byte[] module, RunProfile profile) {
        return ModuleRewriter.rewrite(module, 256, profile)
                        instanceof Decoded.Refused<RewrittenModule>(String _, String detail)
                ? detail
                : "accepted";
    }

    /** An empty program, followed by one more section. */
    private static byte[] withSection(int id, byte[] content) throws Exception {
        return new ByteWriter()
                .bytes(TestModules.assembled(TestModules.start("")))
                .u8(id)
                .bytes(BinaryFormat.leb(content.length))
                .bytes(content)
                .toArray();
    }

    @ParameterizedTest
    @CsvSource({
        "100000,V2,accepted",
        "100001,V2,more than 100000 data segments",
        "50001,V1,more than 50000 data segments"
    })
    void dataSegmentsAreCounted(int count, RunProfile profile, String expected) throws Exception {
        byte[] segments = new ByteWriter()
                .bytes(BinaryFormat.leb(count))
                .bytes(HexFormat.of().parseHex("0041000b00".repeat(count)))
                .toArray();
        assertThat(verdict(withSection(11, segments), profile)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"63,V2,accepted", "64,V2,at most 64 MiB", "16,V1,at most 16 MiB"})
    void theSizeIsLimited(int debugMib, RunProfile profile, String expected) throws Exception {
        assertThat(verdict(withSection(0, new byte[debugMib << 20]), profile)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "(func (param v128) (drop (i8x16.relaxed_swizzle (local.get 0) (local.get 0)))),V2,relaxed SIMD",
        "(global v128 (v128.const i64x2 1 2)),V1,SIMD",
        "(global v128 (v128.const i64x2 1 2)),V2,accepted",
        "(global i32 (i32.clz (i32.const 1))),V2,in a constant",
        "(func (return_call 0)),V2,tail calls",
        "(func atomic.fence),V2,threads",
        "(func) (elem funcref (ref.null func) (ref.func 0)) (elem declare func 0) (data \"x\"),V1,accepted"
    })
    void onlyTheProfileReachesAnEngine(String fields, RunProfile profile, String expected) throws Exception {
        assertThat(verdict(TestModules.assembled(fields), profile)).contains(expected);
    }
}
