package org.nonos.mesh.gateway.service.web.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.JsonEnums;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.FollowedVersionJson;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.gateway.follow.FollowFailure;
import org.nonos.mesh.gateway.follow.FollowSpec;
import org.nonos.mesh.gateway.follow.FollowState;
import org.nonos.mesh.gateway.follow.FollowStatus;
import org.nonos.mesh.gateway.follow.FollowSyntax;
import org.nonos.mesh.gateway.follow.Release;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.service.runtime.FollowedSites;
import org.nonos.mesh.gateway.zone.ZoneFailure;
import org.nonos.mesh.zone.follow.LabelName;

/** Translates between follows and their JSON. */
final class FollowMapper {

    private FollowMapper() {}

    static LabelName name(String typed) {
        return ZoneFailure.require(LabelName.parse(typed), ZoneFailure.Reason.BAD_LINK);
    }

    /** Each field becomes one word of an entry, so a request is checked exactly as the settings are. */
    static FollowSpec spec(String name, NewFollowJson asked) {
        List<String> words = new ArrayList<>(List.of(String.valueOf(asked.action()), name));
        addValue(words, "link", asked.link());
        addValue(words, "allow", asked.allow());
        addValue(words, "delay", asked.delay());
        addValue(words, "probe", asked.probe());
        addFlag(words, "public", asked.atNode());
        addFlag(words, "listed", asked.listed());
        addFlag(words, "live", asked.live());
        Objects.requireNonNullElse(asked.require(), List.<String>of()).forEach(it -> words.add("require=" + it));
        try {
            FollowSpec spec = FollowSyntax.entry(words);
            if (spec.terms().listed() && Boolean.FALSE.equals(asked.listed())) {
                throw CallFailure.badRequest(
                        ErrorCodes.BAD_REQUEST, "Only a hidden site can fetch unlisted; leave listed out.");
            }
            return spec;
        } catch (IllegalArgumentException e) {
            throw CallFailure.badRequest(ErrorCodes.BAD_REQUEST, "The follow is refused: " + e.getMessage() + ".");
        }
    }

    private static void addValue(List<String> words, String key, @Nullable String value) {
        if (value != null) {
            words.add(key + "=" + value);
        }
    }

    private static void addFlag(List<String> words, String key, @Nullable Boolean value) {
        if (Boolean.TRUE.equals(value)) {
            words.add(key);
        }
    }

    static FollowJson of(FollowStatus status, FollowedSites sites) {
        FollowState state = status.state();
        return new FollowJson(
                status.name(),
                state.spec().action(),
                state.declared(),
                state.spec().terms().listed(),
                JsonEnums.text(status.phase()),
                version(state.wanted()),
                version(state.running()),
                version(state.installed().previous()),
                sites.address(status.name()).orElse(null),
                status.phase() == FollowStatus.Phase.WAITING ? state.switchAtMillis() : 0,
                state.installed().sinceMillis(),
                state.seen().confirmedAtMillis(),
                state.seen().expiresAtMillis(),
                status.stale(),
                status.problem().map(FollowFailure::sentence).orElse(null),
                status.problem().map(FollowFailure::code).orElse(null),
                status.lookupProblem().orElse(null));
    }

    private static @Nullable FollowedVersionJson version(Optional<Release> release) {
        return release.map(it ->
                        new FollowedVersionJson(it.capsule().hex(), it.details().version(), it.revision()))
                .orElse(null);
    }
}
