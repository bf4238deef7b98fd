package org.nonos.mesh.fuzz;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.state.patch.PatchDecoder;
import org.nonos.mesh.state.patch.PatchEncoder;
import org.nonos.mesh.state.patch.RandomBytes;

/** Covers the patches that a follower applies. Whatever a patch yields also goes through the encoder and back. */
final class PatchTargets {

    private static final String BASE_TEXT = "A follower applies each patch to the release which it runs now.";
    private static final RandomBytes BASE = RandomBytes.of(Samples.text(BASE_TEXT));
    private static final int TARGET_BYTES = 60;
    private static final int MAX_PATCH_BYTES = 256;

    /** The LZMA2 decoder allocates about 100 KiB for each of the four sections. */
    private static final Bound DECOMPRESSING = new Bound(512 * 1_024, 32);

    /** The encoder would not choose Deflate for so short a target. */
    private static final String DEFLATED = "013f3c0000003c010b2b482c49ce5028208b0400";

    private PatchTargets() {}

    static List<Target<?>> all() {
        return List.of(Target.<byte[]>of("patch", MAX_PATCH_BYTES, PatchTargets::apply, "PatchDecoder.apply")
                .holding((_, _, answer) -> answer.asOptional().ifPresent(PatchTargets::checkRoundTrip))
                .within(DECOMPRESSING)
                .seededWith(
                        encode(Samples.text("A follower applies each Patch to the release that is running")),
                        encode(Samples.text("patch ".repeat(10))),
                        HexFormat.of().parseHex(DEFLATED)));
    }

    private static Decoded<byte[]> apply(byte[] patch) {
        try (ByteArrayOutputStream target = new ByteArrayOutputStream()) {
            Optional<String> refusal = PatchDecoder.apply(BASE, new ByteArrayInputStream(patch), TARGET_BYTES, target);
            if (target.size() > TARGET_BYTES || refusal.isEmpty() && target.size() < TARGET_BYTES) {
                throw new Finding("writes " + target.size() + " bytes instead of " + TARGET_BYTES);
            }
            return refusal.isPresent() ? Decoded.refused("malformed", refusal.get()) : Decoded.ok(target.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void checkRoundTrip(byte[] target) {
        if (!(apply(encode(target)) instanceof Decoded.Ok<byte[]>(byte[] again) && Arrays.equals(again, target))) {
            throw new Finding("the encoder's patch does not yield its target");
        }
    }

    private static byte[] encode(byte[] target) {
        try (ByteArrayOutputStream patch = new ByteArrayOutputStream()) {
            PatchEncoder.encode(BASE, RandomBytes.of(target), MAX_PATCH_BYTES, patch, _ -> {});
            return patch.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
