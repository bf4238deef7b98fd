package org.nonos.mesh.gateway.service.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URL;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.gateway.zone.node.TypedNames;
import org.nonos.mesh.protocol.identity.OnionAddress;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.ZoneLink;
import org.springframework.web.util.UriUtils;

/** Resolves what people type, and host names without their last label. Blocks. */
record SiteNames(ZoneSites zones) {

    static final String CAPSULE_SUFFIX = ".capsule";

    private static final Pattern URL =
            Pattern.compile("(?is)(?:https?://)?([a-z0-9.-]{1,600}?)(?:\\.mesh)?\\.?(?::(\\d{1,5}))?(/.*)?");
    private static final int MAX_PORT = 65_535;

    /** @param path as in a URL: empty, or percent-encoded with a slash at its start */
    record Located(SiteTarget target, String path) {

        @Override
        public String toString() {
            return "Located[]";
        }
    }

    Located locate(String typed) {
        Matcher url = URL.matcher(TypedText.line(typed));
        if (!url.matches()) {
            return resolve(typed, SiteTarget.Service.HTTP_PORT);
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
                .orElseGet(() -> resolve(host + path, port));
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

    private Located resolve(String typed, int port) {
        return switch (zones.resolve(typed)) {
            case Resolution.Zone(ZoneLink link) -> located(new SiteTarget.Zone(ZoneSites.rootOf(link)), link.path());
            case Resolution.Target(LabelTarget.Capsule(Bytes32 id), String path) ->
                located(new SiteTarget.Capsule(id), path);
            case Resolution.Target(LabelTarget target, String path) ->
                located(new SiteTarget.Service(TypedNames.secretText(target), port), path);
            case Resolution.Pending _ -> throw new IllegalStateException("a label is unresolved");
        };
    }

    private static Located located(SiteTarget target, String path) {
        return new Located(target, path.isEmpty() ? "" : "/" + UriUtils.encodePath(path, UTF_8));
    }
}
