package org.nonos.mesh.ctl.option;

import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.follow.FollowDelay;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** An option's {@link FollowDelay}. */
public final class TypedDelay implements ITypeConverter<FollowDelay> {

    public static final String HELP =
            "Wait before switching to each new version. Give a duration such as 10m, or a range such"
                    + " as 1m..10m for a random delay.";

    @Override
    public FollowDelay convert(String typed) {
        return switch (FollowDelay.parse(typed)) {
            case Decoded.Ok<FollowDelay>(FollowDelay delay) -> delay;
            case Decoded.Refused<FollowDelay> refused -> throw new TypeConversionException(refused.detail());
        };
    }
}
