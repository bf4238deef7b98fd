package org.nonos.mesh.apps.hosting.service.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.service.zone.FollowedLabels;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.TypedNames;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.protocol.identity.OnionAddress;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneLink;
import org.springframework.web.util.UriUtils;

/** Resolves what people type, and host names without their last label. Blocks. */
record SiteNames(ZoneSites zones, FollowedLabels follows) {

    static final String CAPSULE_SUFFIX = ".capsule";

    private static final Pattern URL =
            Pattern.compile("(?is)(?:https?://)?([a-z0-9.-]{1,600}?)(?:\\.mesh)?\\.?(?::(\\d{1,5}))?(/.*)?");
    private static final String FOLLOW_PREFIX = "follow:";
    private static final int MAX_PORT = 65_535;

    /** @param path as in a URL: empty, or percent-encoded with a slash at its start */
    record Located(SiteTarget target, String path) {

        @Override
        public String toString() {
            return "Located[]";
        }
    }

    Located locate(String typed) {
        if (typed.startsWith(FOLLOW_PREFIX)) {
            return locate(follows.secretNameOf(typed.substring(FOLLOW_PREFIX.length()))
                    .orElseThrow(() -> CallFailure.notFound(
                            ErrorCodes.NOT_FOUND,
                            "This node has no follow of that name; mesh capsule ps lists its follows.")));
        }
        Matcher url = URL.matcher(TypedText.line(typed));
        if (!url.matches()) {
            return resolve(zones.start(typed), SiteTarget.Service.HTTP_PORT, false);
        }
        String host = url.group(1).toLowerCase(Locale.ROOT);
        int port = url.group(2) == null ? SiteTarget.Service.HTTP_PORT : Integer.parseInt(url.group(2));
        if (port < 1 || port > MAX_PORT) {
            throw CallFailure.badRequest(ErrorCodes.BAD_LINK, "A port must be a number from 1 to " + MAX_PORT + ".");
        }
        String path = Objects.requireNonNullElse(url.group(3), "");
        return capsule(host)
                .or(() -> service(host, port))
                .map(target -> new Located(target, path.replace(" ", "%20")))
                .orElseGet(() -> resolve(zones.start(host + path), port, false));
    }

    /** Dots within the id do not count: some programs refuse a label of 64 characters. */
    private static Optional<SiteTarget> capsule(String host) {
        if (!host.endsWith(CAPSULE_SUFFIX)) {
            return Bytes32.parseHex(host).asOptional().map(SiteTarget.Capsule::new);
        }
        return Optional.of(new SiteTarget.Capsule(Bytes32.parseHex(host.replaceAll("^www\\.|\\.capsule$|\\.", ""))
                .asOptional()
                .orElseThrow(() -> CallFailure.notFound(
                        ErrorCodes.BAD_ID,
                        "The part before .capsule.mesh must be a capsule's id, which has 64 hexadecimal digits."))));
    }

    private static Optional<SiteTarget> service(String host, int port) {
        return Optional.of(host.substring(host.lastIndexOf('.') + 1) + ".mesh")
                .filter(last -> ServiceAddress.parse(last).asOptional().isPresent()
                        || OnionAddress.parse(last).asOptional().isPresent())
                .map(_ -> new SiteTarget.Service(host + ".mesh", port));
    }

    /**
     * Resolves what the table of aliases has stored for a target.
     *
     * @param reload whether a label's zone is looked up again, even if that was done a moment ago
     */
    Located restore(String stored, boolean reload) {
        return SiteTarget.Labelled.parse(stored)
                .map(name -> resolve(name, SiteTarget.Service.HTTP_PORT, reload))
                .orElseGet(() -> locate(stored));
    }

    /** A label may have been set a moment ago, so the zones of a name that fails are looked up again the next time. */
    private Located resolve(Resolution name, int port, boolean fresh) {
        List<ZoneLink> passed = new ArrayList<>();
        try {
            Resolution state = name;
            while (state instanceof Resolution.Pending pending) {
                Optional<Located> accepted = acceptedVersion(pending);
                if (accepted.isPresent()) {
                    return accepted.get();
                }
                if (fresh) {
                    zones.forget(pending.zone());
                }
                passed.add(pending.zone());
                state = zones.next(pending);
                if (state instanceof Resolution.Target(LabelTarget.Capsule(Bytes32 id, var _), String _)) {
                    return labelled(pending, false, id);
                }
            }
            return resolved(state, port);
        } catch (ZoneFailure e) {
            passed.forEach(zones::forget);
            throw e;
        }
    }

    /**
     * Returns nothing if the node does not follow the next label. A followed label is never read from its zone, because
     * the zone may name a refused capsule, or may have turned the label into a service or a delegation.
     */
    private Optional<Located> acceptedVersion(Resolution.Pending pending) {
        Label label = pending.labels().getLast();
        return follows.find(pending.zone().address().id().hash(), label).map(follow -> {
            zones.requireAllowed(pending.zone());
            if (pending.labels().size() > 1) {
                throw CallFailure.badRequest(
                        ErrorCodes.BAD_LINK,
                        "This node follows the label " + label.text()
                                + " as a capsule, so it has no labels of its own; remove the labels before it.");
            }
            return labelled(pending, true, follow.accepted().orElseThrow(() -> nothingAccepted(follow)));
        });
    }

    /** The sentence omits the follow's name, because a site that is still open must not learn its petname. */
    private static CallFailure nothingAccepted(FollowedLabels.Followed follow) {
        return CallFailure.conflict(
                ErrorCodes.FOLLOW_BLOCKED,
                "This node follows that label, and shows only a version that the follow has accepted. It has none now. "
                        + follow.problem().map(it -> it + " ").orElse("")
                        + "Run mesh capsule ps to see the follow's state.");
    }

    private static Located labelled(Resolution.Pending pending, boolean followed, Bytes32 capsule) {
        return located(
                new SiteTarget.Labelled(
                        ZoneSites.rootOf(pending.zone()), pending.labels().getLast(), followed, capsule),
                pending.zone().path());
    }

    private static Located resolved(Resolution end, int port) {
        return switch (end) {
            case Resolution.Zone(ZoneLink link) -> located(new SiteTarget.Zone(ZoneSites.rootOf(link)), link.path());
            case Resolution.Target(LabelTarget target, String path) ->
                located(new SiteTarget.Service(TypedNames.secretText(target), port), path);
            case Resolution.Pending _ -> throw new IllegalStateException("a label is unresolved");
        };
    }

    private static Located located(SiteTarget target, String path) {
        return new Located(target, path.isEmpty() ? "" : "/" + UriUtils.encodePath(path, UTF_8));
    }
}
