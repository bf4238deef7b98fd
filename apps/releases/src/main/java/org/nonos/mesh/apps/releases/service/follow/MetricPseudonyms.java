package org.nonos.mesh.apps.releases.service.follow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import java.util.Set;
import java.util.function.Supplier;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Replaces the names of labels and sites in all meters, because every account of the machine can read the metrics. A pseudonym is keyed with
 * a secret of the node, so it lasts across restarts and confirms no guess.
 */
record MetricPseudonyms(Supplier<byte[]> secret) implements MeterFilter {
    private static final Set<String> NAMING_TAGS = Set.of("follow", "label", "site", "member");
    private static final int DIGITS = 12;

    @Override
    public Meter.Id map(Meter.Id id) {
        return id.getName().startsWith("mesh.gateway.")
                ? id.replaceTags(id.getTags().stream().map(this::hide).toList())
                : id;
    }

    private Tag hide(Tag tag) {
        if (!NAMING_TAGS.contains(tag.getKey())) {
            return tag;
        }
        String hash = Hashes.domain("metric-name", secret.get(), tag.getValue().getBytes(UTF_8))
                .hex();
        return Tag.of(tag.getKey(), (tag.getKey().equals("member") ? "member-" : "label-") + hash.substring(0, DIGITS));
    }
}
