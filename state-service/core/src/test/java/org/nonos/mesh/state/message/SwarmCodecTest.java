package org.nonos.mesh.state.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.state.message.StreamMessage.GetHave;
import org.nonos.mesh.state.message.StreamMessage.Have;
import org.nonos.mesh.state.message.StreamMessage.Need;
import org.nonos.mesh.state.message.StreamMessage.Role;

class SwarmCodecTest {

    @Test
    void theMessagesHaveTheBytesOfTheSpecification() {
        GetHave asked = new GetHave(1, Bytes32.ZERO, 7, Need.MISSING, 3, new byte[0]);
        Have have = new Have(1, Role.BUSY_HOLDER, true, 2, BitSet.valueOf(new long[] {0x205}), List.of());

        assertThat(HexFormat.of().formatHex(StreamCodec.encode(asked)))
                .isEqualTo("0e00000001" + "00".repeat(32) + "0000000000000007" + "02" + "0003" + "0000");
        assertThat(HexFormat.of().formatHex(StreamCodec.encode(have)))
                .isEqualTo("8e00000001" + "01" + "01" + "0002" + "00020502" + "00");
        assertThat(StreamCodec.decode(StreamCodec.encode(have)).asOptional()).contains(have);
    }

    @Test
    void oneMoreGenerationOrReferralThanTheLimitIsRefused() {
        assertThat(decodes(SwarmCodec.BITMAP_GENERATIONS, SwarmCodec.MAX_REFERRALS))
                .isTrue();
        assertThat(decodes(SwarmCodec.BITMAP_GENERATIONS + 1, 0)).isFalse();
        assertThat(decodes(0, SwarmCodec.MAX_REFERRALS + 1)).isFalse();
    }

    private static boolean decodes(int generations, int referrals) {
        BitSet all = new BitSet();
        all.set(0, generations);
        Have have = new Have(1, Role.MEMBER, true, 0, all, Collections.nCopies(referrals, new byte[SwarmOffer.BYTES]));
        return StreamCodec.decode(StreamCodec.encode(have)).isOk();
    }
}
