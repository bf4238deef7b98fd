package org.nonos.mesh.ctl.get;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneRefusal;

/** What the user asked to read: a link, a name or a capsule id. Its text may be a secret. */
public final class ReadTarget {

    private final String text;

    private ReadTarget(String text) {
        this.text = text;
    }

    /** @throws CtlFailure if the syntax is wrong */
    public static ReadTarget parse(String text) {
        ReadTarget target = new ReadTarget(text);
        if (target.capsuleId().isEmpty()
                && !target.needsPetname()
                && target.resolve() instanceof Decoded.Refused<Resolution> refused) {
            String fault = Set.of(ZoneRefusal.MISTYPED, ZoneRefusal.CUT_OFF).contains(ZoneRefusal.of(refused))
                    ? "The link is mistyped: "
                    : "This is not a usable link or name: ";
            throw new CtlFailure(ExitCode.USAGE, fault + refused.detail() + ".");
        }
        return target;
    }

    public String text() {
        return text;
    }

    public Optional<String> capsuleId() {
        return TypedId.parse(text.split("/", 2)[0]).asOptional().map(Bytes32::hex);
    }

    /** What follows a capsule's id; empty for the whole capsule. */
    public String capsulePath() {
        return TypedText.line(text).replaceFirst("^[^/]*/?", "");
    }

    /** The name without its path; empty if it contains an address. */
    public Optional<String> name() {
        return needsPetname()
                ? Optional.of(TypedText.line(text).replaceAll("(?is)^https?://|(\\.mesh)?\\.?([/?].*)?$", ""))
                : Optional.empty();
    }

    /** Whether it may mean something other than a zone. */
    public boolean hasLabels() {
        return name().map(name -> name.contains("."))
                .orElseGet(() -> link(_ -> Optional.empty()).isEmpty());
    }

    /** Returns the label if the target is one label before a zone's name or address. */
    public Optional<Label> onlyLabel() {
        return resolve() instanceof Decoded.Ok<Resolution>(Resolution.Pending(ZoneLink _, List<Label> labels))
                        && labels.size() == 1
                ? Optional.of(labels.getFirst())
                : name().flatMap(it -> LabelName.parse(it).asOptional()).map(LabelName::label);
    }

    boolean needsPetname() {
        return ZoneRefusal.of(resolve()) == ZoneRefusal.UNKNOWN_PETNAME;
    }

    /** Empty for a capsule, and for a name with labels. */
    Optional<ZoneLink> link(Function<Petname, Optional<ZoneLink>> petnames) {
        return Resolution.start(text, petnames) instanceof Decoded.Ok<Resolution>(Resolution.Zone(ZoneLink link))
                ? Optional.of(link)
                : Optional.empty();
    }

    private Decoded<Resolution> resolve() {
        return Resolution.start(text, _ -> Optional.empty());
    }
}
