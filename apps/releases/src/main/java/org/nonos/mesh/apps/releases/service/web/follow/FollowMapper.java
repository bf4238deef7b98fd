package org.nonos.mesh.apps.releases.service.web.follow;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.apps.releases.follow.FollowSyntax;
import org.nonos.mesh.apps.releases.service.follow.FollowList;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.writer.FollowSpec;

/** Reads the names and options in requests about follows. */
final class FollowMapper {

    private FollowMapper() {}

    static LabelName name(String typed) {
        return ZoneFailure.require(LabelName.parse(typed), ZoneFailure.Reason.BAD_LINK);
    }

    /** Each field becomes one word of an entry, so a request is checked exactly as the settings are. A request that omits a safeguard keeps the earlier one. */
    static FollowSpec spec(String name, NewFollowJson asked, Optional<FollowSpec> earlier) {
        Optional<NewFollowJson> kept = earlier.map(FollowSpec::options);
        boolean serves = "start".equals(asked.action());
        boolean mayReport = !serves || Boolean.TRUE.equals(asked.listed()) || Boolean.TRUE.equals(asked.atNode());
        NewFollowJson reporting = kept.filter(_ -> asked.report() == null && asked.reportAs() == null && mayReport)
                .orElse(asked);
        List<String> words = new ArrayList<>(List.of(String.valueOf(asked.action()), name));
        addValue(words, "link", asked.link());
        addValue(words, "allow", asked.allow());
        addValue(
                words,
                "delay",
                asked.delay() != null
                        ? asked.delay()
                        : kept.map(NewFollowJson::delay).orElse(null));
        addValue(
                words,
                "probe",
                asked.probe() != null || !serves
                        ? asked.probe()
                        : kept.map(NewFollowJson::probe).orElse(null));
        addValue(words, "listen", asked.listen());
        addFlag(words, "public", asked.atNode());
        addFlag(words, "listed", asked.listed());
        addFlag(words, "direct", asked.direct());
        addFlag(words, "live", asked.live());
        addFlag(words, "report", reporting.report());
        addFlag(words, "replica", reporting.replica());
        addValue(words, "report-as", reporting.reportAs());
        Objects.requireNonNullElse(asked.require(), List.<String>of()).forEach(it -> words.add("require=" + it));
        try {
            FollowSpec spec = FollowSyntax.entry(words);
            if (spec.terms().listed() && Boolean.FALSE.equals(asked.listed())) {
                throw CallFailure.badRequest(
                        ErrorCodes.BAD_REQUEST, "Only a hidden site can fetch unlisted; leave listed out.");
            }
            if (Boolean.TRUE.equals(asked.dropRequire())
                    && !spec.terms().required().isEmpty()) {
                throw CallFailure.badRequest(
                        ErrorCodes.BAD_REQUEST,
                        "Give either require or dropRequire; a new requirement replaces the old one by itself.");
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

    /** Returns the site or seed of this name, and otherwise the first folder. */
    static FollowJson find(FollowList follows, String typed) {
        String name = name(typed).text();
        return follows.all().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow(() -> CallFailure.notFound(
                        ErrorCodes.NOT_FOUND,
                        "This node does not follow " + name + "; mesh capsule ps lists its follows."));
    }

    /** Returns the name of a site or seed. Only a folder's own command can change or end its follow. */
    static LabelName ownName(FollowList follows, String typed) {
        FollowJson follow = find(follows, typed);
        if (follow.jobId() != null) {
            throw CallFailure.conflict(
                    ErrorCodes.IN_USE,
                    "A mesh follow command writes " + follow.name()
                            + " to a folder, and the node cannot steer it. Press Ctrl-C there or, if it is a kept job,"
                            + " run mesh capsule stop " + follow.name() + " on its machine.");
        }
        return name(typed);
    }
}
