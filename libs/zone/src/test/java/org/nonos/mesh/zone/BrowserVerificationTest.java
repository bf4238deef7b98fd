package org.nonos.mesh.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.zone.TestZone.DAY;
import static org.nonos.mesh.zone.TestZone.NOW;
import static org.nonos.mesh.zone.TestZone.assertRefused;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.protocol.capsule.Coding;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.capsule.ShardLayout;
import org.nonos.mesh.protocol.capsule.ShardTree;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/** Links, heads and Merkle paths that Java makes, in the browser's reader. */
@Tag("slow")
class BrowserVerificationTest {
    private static final String LINK = ZoneLink.to(TestZone.ADDRESS).secretText();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "/",
                ".",
                "/a%20b/gr%C3%B6%C3%9Fe(1)%2E",
                "/100%.txt",
                "/%EF%BB%BFa",
                "/a?min=2.7",
                "x",
                "/a/../b",
                "/%ff",
                "?min=0.1",
                "?min=1.1&a"
            })
    void bothReadALinkAlike(String tail) throws IOException {
        switch (ZoneLink.parse(LINK + tail)) {
            case Decoded.Ok<ZoneLink>(ZoneLink link) ->
                assertThat(BrowserReader.ask("link", LINK + tail))
                        .isEqualTo(link.address().id().hash().hex() + " " + link.min() + " #"
                                + LinkSyntax.formatForBrowsers(link));
            case Decoded.Refused<ZoneLink> refused ->
                assertRefused(() -> BrowserReader.ask("link", LINK + tail), refused.code());
        }
    }

    @Test
    void everyCutAndEveryWrongCharacterIsNoticed() {
        for (int at = "mesh:".length(); at < LINK.length(); at++) {
            String start = LINK.substring(0, at);
            String mistyped = start + (LINK.charAt(at) == 'a' ? 'b' : 'a') + LINK.substring(at + 1);
            assertRefused(() -> BrowserReader.ask("link", start), "cut-off");
            assertRefused(() -> BrowserReader.ask("link", mistyped), "mistyped");
        }
    }

    private static void assertHeadRefused(String link, ZoneHead head, long nowMillis, String code) {
        assertRefused(() -> BrowserReader.ask("head", link, head.encode(), nowMillis, ""), code);
    }

    @Test
    void theReadersRuleApplies() {
        ZoneHead head = TestZone.publish(TestZone.KEY, null, "a", NOW);

        assertHeadRefused(LINK, head, NOW + 7 * DAY - 1, "no-files");
        assertHeadRefused(LINK, head, NOW + 7 * DAY, "expired");
        assertHeadRefused(LINK, head, NOW - DAY - 1, "future-head");
        assertHeadRefused(LINK + "?min=1.2", head, NOW, "outdated");
        assertHeadRefused(LINK, TestZone.ok(TestZone.KEY.withdraw(head, NOW, new Random(1))), NOW, "withdrawn");
        assertHeadRefused(ZoneLink.to(RootKey.generate(new Random(1)).address()).secretText(), head, NOW, "other-zone");
        assertHeadRefused(
                ZoneLink.to(new ZoneAddress(head.zone(), new byte[16])).secretText(), head, NOW, "wrong-key");
    }

    @ParameterizedTest
    @CsvSource({"FOUR_PLUS_TWO, 1", "FOUR_PLUS_TWO, 8", "FOUR_PLUS_TWO, 17", "SIX_PLUS_TWO, 15"})
    void aChunkCountsOnlyUnalteredAndInItsPlace(Coding coding, int chunks) throws IOException {
        ShardLayout layout = new ShardLayout(chunks * 65_536L - 100, coding);
        List<List<byte[]>> generations = IntStream.range(0, chunks)
                .mapToObj(i -> TestZone.noise(layout.chunkLength(i), i))
                .gather(Gatherers.windowFixed(coding.dataShards()))
                .toList();
        List<List<Bytes32>> hashes = IntStream.range(0, generations.size())
                .mapToObj(i -> ShardLayout.hashes(layout.shards(i, generations.get(i))))
                .toList();
        ShardTree tree = new ShardTree(hashes.stream().map(ShardTree::leaf).toList());
        Manifest manifest = PackSink.manifest(layout, tree.root(), new Random(1));
        byte[] pack = manifest.capsuleId().toArray();

        for (int index : IntStream.range(0, chunks).toArray()) {
            int generation = index / coding.dataShards();
            List<Bytes32> others = new ArrayList<>(hashes.get(generation));
            others.remove(index % coding.dataShards());
            byte[] chunk = proven(
                    generations.get(generation).get(index % coding.dataShards()),
                    manifest,
                    others,
                    tree.path(generation));

            assertThat(BrowserReader.ask("chunk", pack, index, chunk))
                    .isEqualTo(String.valueOf(layout.chunkLength(index)));
            assertRefused(() -> BrowserReader.ask("chunk", pack, index + 1, chunk), "bad-proof");
            assertRefused(() -> BrowserReader.ask("chunk", pack, index + coding.dataShards(), chunk), "bad-proof");
            assertRefused(() -> BrowserReader.ask("chunk", new byte[32], index, chunk), "bad-proof");
            chunk[2_000] ^= 1;
            assertRefused(() -> BrowserReader.ask("chunk", pack, index, chunk), "bad-proof");
        }
    }

    private static byte[] proven(byte[] content, Manifest manifest, List<Bytes32> others, List<Bytes32> path) {
        ByteWriter out = new ByteWriter().u32(content.length).var(manifest.encode());
        others.forEach(out.u16(others.size())::bytes32);
        path.forEach(out.u16(path.size())::bytes32);
        return Arrays.copyOf(
                out.bytes(new byte[1_024 - out.size()]).bytes(content).toArray(), 66_560);
    }
}
