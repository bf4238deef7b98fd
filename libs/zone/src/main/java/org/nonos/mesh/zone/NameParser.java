package org.nonos.mesh.zone;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;

/** Reads a typed name or link into the first state of its {@link Resolution}. */
final class NameParser {

    /** Each label costs one lookup, so this also ends delegations that form a cycle. */
    private static final int MAX_LABELS = 8;

    private static final Pattern NAME =
            Pattern.compile("(?is)(?:https?://)?([\\p{L}0-9_.-]{1,600}?)(?:\\.mesh)?\\.?((?:/|\\?\\w+=).*)?");

    private NameParser() {}

    /** A name takes priority over a link within it, so that a path cannot redirect a name to another zone. */
    static Decoded<Resolution> parse(String typed, Function<Petname, Optional<ZoneLink>> petnames) {
        Matcher name = NAME.matcher(TypedText.line(typed));
        if (typed.length() > InvitationText.MAX_CHARS
                || !name.matches()
                || isAddress(name.group(1))
                || WebAddress.LINK_START.matcher(name.group()).lookingAt()) {
            return ZoneLink.parse(typed).then(link -> Decoded.ok(new Resolution.Zone(link)));
        }
        List<String> parts = List.of(name.group(1).split("\\.", -1));
        String tail = LinkSyntax.withQuestionMark(Objects.requireNonNullElse(name.group(2), ""));
        return labels(parts.subList(0, parts.size() - 1))
                .then(labels -> firstZone(parts.getLast(), petnames).then(zone -> enter(zone, labels, tail)));
    }

    private static boolean isAddress(String text) {
        return text.length() > Petname.MAX_CHARS && !text.contains(".");
    }

    private static Decoded<List<Label>> labels(List<String> parts) {
        if (parts.size() > MAX_LABELS) {
            return Decoded.refused(
                    "too-many-labels",
                    "a name passes through at most " + MAX_LABELS + " zones; give one of them a name of your own");
        }
        List<Label> labels = new ArrayList<>();
        for (String part : parts) {
            switch (Label.parse(part)) {
                case Decoded.Ok<Label>(Label label) -> labels.add(label);
                case Decoded.Refused<Label>(String code, String detail) -> {
                    return Decoded.refused(code, detail);
                }
            }
        }
        return Decoded.ok(labels);
    }

    private static Decoded<ZoneLink> firstZone(String part, Function<Petname, Optional<ZoneLink>> petnames) {
        if (isAddress(part)) {
            return ZoneAddress.parse(part).then(address -> Decoded.ok(ZoneLink.to(address)));
        }
        return Petname.parse(part)
                .then(name -> petnames.apply(name)
                        .map(Decoded::ok)
                        .orElse(Decoded.refused(
                                ZoneRefusal.UNKNOWN_PETNAME.code(),
                                "this node does not know that name; add it, or give the link"
                                        + (part.matches("\\p{XDigit}{8,}")
                                                ? ". If you mean a capsule, give all 64 characters of its id"
                                                : ""))));
    }

    /** A petname may stand for a folder. Paths are then relative to that folder, while labels remain the zone's. */
    private static Decoded<Resolution> enter(ZoneLink zone, List<Label> labels, String tail) {
        if (!labels.isEmpty() && tail.contains("?")) {
            return Decoded.refused(
                    "bad-parameter", "a name with labels takes no parameters; write a ? in a file name as %3F");
        }
        return LinkSyntax.parse(labels.isEmpty() ? zone : zone.withPath(""), tail)
                .then(link -> Decoded.ok(Resolution.Pending.enter(link, labels)));
    }
}
