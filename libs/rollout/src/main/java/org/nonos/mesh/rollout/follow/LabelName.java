package org.nonos.mesh.rollout.follow;

import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;

/** One label of a zone that has a local name, written {@code stable.shop}. It holds no secret, so it may be shown and logged. */
public record LabelName(Label label, Petname zone) {

    /** Reads a name in either case. A refusal does not repeat the text, which may be a link. */
    public static Decoded<LabelName> parse(String typed) {
        String[] parts = TypedText.line(typed).replaceFirst("(?i)\\.mesh$", "").split("\\.", -1);
        // The zone's own refusal explains an underscore, which people type in both parts.
        if (parts.length != 2 || !Petname.parse(parts[1].replace('_', '-')).isOk()) {
            return Decoded.refused(
                    "bad-label-name",
                    "write LABEL.ZONE, as in stable.shop, where ZONE is a short name; mesh name add gives a link such a name");
        }
        return Label.parse(parts[0])
                .then(label -> Petname.parse(parts[1]).then(zone -> Decoded.ok(new LabelName(label, zone))));
    }

    public String text() {
        return label.text() + "." + zone.text();
    }
}
