package org.nonos.mesh.zone;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * One state of resolving a name such as {@code git.alice}, from right to left. Nothing blocks: while the state is {@link
 * Pending}, the caller looks up that zone and passes its content to {@link Pending#next}.
 */
public sealed interface Resolution {

    /**
     * @param typed a link, or up to 8 labels before a petname or address, with optional {@code .mesh} and path
     * @param petnames the reader's own table
     */
    static Decoded<Resolution> start(String typed, Function<Petname, Optional<ZoneLink>> petnames) {
        return NameParser.parse(typed, petnames);
    }

    /** The name means a zone, or a path in it. */
    record Zone(ZoneLink link) implements Resolution {}

    /** The name means a capsule, service or node; the path is empty if none was given. */
    record Target(LabelTarget target, String path) implements Resolution {

        @Override
        public String toString() {
            return "Target[" + target + "]";
        }
    }

    /** @param labels those that remain, as they are written: the last is looked up in {@code zone} */
    record Pending(ZoneLink zone, List<Label> labels) implements Resolution {

        public Pending {
            labels = List.copyOf(labels);
            if (labels.isEmpty()) {
                throw new IllegalArgumentException("no label is left to resolve");
            }
        }

        static Resolution enter(ZoneLink zone, List<Label> labels) {
            return labels.isEmpty() ? new Zone(zone) : new Pending(zone, labels);
        }

        /** @param content of the head that {@link HeadSelector} chose for {@link #zone} */
        public Decoded<Resolution> next(ZoneContent content) {
            Label label = labels.getLast();
            List<Label> rest = labels.subList(0, labels.size() - 1);
            LabelTarget target = content.labels().get(label);
            if (target == null) {
                return Decoded.refused(
                        ZoneRefusal.UNKNOWN_LABEL.code(), "the zone has no label " + label + "; check the spelling");
            }
            if (target instanceof LabelTarget.Zone(ZoneAddress address)) {
                return Decoded.ok(enter(ZoneLink.to(address).withPath(zone.path()), rest));
            }
            return rest.isEmpty()
                    ? Decoded.ok(new Target(target, zone.path()))
                    : Decoded.refused(
                            "not-a-zone", "the label " + label + " is not a zone; remove the labels before it");
        }
    }
}
