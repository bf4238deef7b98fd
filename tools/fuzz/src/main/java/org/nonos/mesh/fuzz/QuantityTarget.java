package org.nonos.mesh.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.nonos.mesh.protocol.text.ByteSizes;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.protocol.wire.Decoded;

/** Sizes and durations as people type them. */
final class QuantityTarget {
    private QuantityTarget() {}

    static List<Target<?>> all() {
        return List.of(Target.of("typed-quantity", 64, QuantityTarget::parse, "ByteSizes.parse", "Durations.parse")
                // Jazzer's hooks allocate tens of kilobytes for each look-up of a unit.
                .within(new Bound(32 * 1_024, 48 * 1_024))
                .seededWith(Samples.text("1.5 GiB"), Samples.text("1d 12h")));
    }

    private static Decoded<String> parse(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        return ByteSizes.parse(text).isPresent() || Durations.parse(text).isPresent()
                ? Decoded.ok(text)
                : Decoded.refused("malformed", "");
    }
}
