package org.nonos.mesh.admin.follow;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to follow a label. Only the action is required.
 *
 * @param action {@code start} serves each version, and {@code seed} holds and offers it
 * @param link the zone's link, if the node has no name for the zone; without one, an existing follow keeps its own
 * @param atNode whether the site is served at the node's own address instead of a hidden one
 * @param listed whether a hidden site fetches in public, which reveals its host
 * @param allow the permissions that a version may ask for, such as {@code clock,random}
 * @param require the keys or programs of which one must prove each version; if there are none, an existing follow keeps its own
 * @param delay a time like {@code 10m}, or a range like {@code 1m..10m}
 * @param probe the path that a version must answer before it is served
 * @param live whether the node waits at a mirror even while the zone is quiet
 * @param dropRequire whether an existing follow is to stop requiring a proof
 * @param report whether the node tells the holders of the zone's link how the follow stands; a hidden site cannot
 * @param reportAs the name in those reports, instead of the machine's host name
 * @param direct whether fetches skip the relays, which shows this node's id and address to each source; a hidden site cannot
 * @param listen the port, or the IP address and port, at which a site also answers ordinary HTTP; a port alone is on loopback
 * @param replica says, with {@code report}, that this server may be removed at any time, so that its silence holds no rollout up
 */
public record NewFollowJson(
        @Nullable String action,
        @Nullable String link,
        @Nullable Boolean atNode,
        @Nullable Boolean listed,
        @Nullable String allow,
        @Nullable List<String> require,
        @Nullable String delay,
        @Nullable String probe,
        @Nullable Boolean live,
        @Nullable Boolean dropRequire,
        @Nullable Boolean report,
        @Nullable String reportAs,
        @Nullable Boolean direct,
        @Nullable String listen,
        @Nullable Boolean replica) {

    /** Makes a request for a server that is meant to stay. */
    public NewFollowJson(
            @Nullable String action,
            @Nullable String link,
            @Nullable Boolean atNode,
            @Nullable Boolean listed,
            @Nullable String allow,
            @Nullable List<String> require,
            @Nullable String delay,
            @Nullable String probe,
            @Nullable Boolean live,
            @Nullable Boolean dropRequire,
            @Nullable Boolean report,
            @Nullable String reportAs,
            @Nullable Boolean direct,
            @Nullable String listen) {
        this(
                action,
                link,
                atNode,
                listed,
                allow,
                require,
                delay,
                probe,
                live,
                dropRequire,
                report,
                reportAs,
                direct,
                listen,
                null);
    }

    /** Makes a request for a follow that fetches through relays. */
    public NewFollowJson(
            @Nullable String action,
            @Nullable String link,
            @Nullable Boolean atNode,
            @Nullable Boolean listed,
            @Nullable String allow,
            @Nullable List<String> require,
            @Nullable String delay,
            @Nullable String probe,
            @Nullable Boolean live,
            @Nullable Boolean dropRequire,
            @Nullable Boolean report,
            @Nullable String reportAs) {
        this(
                action,
                link,
                atNode,
                listed,
                allow,
                require,
                delay,
                probe,
                live,
                dropRequire,
                report,
                reportAs,
                null,
                null);
    }

    /** Makes a request for a follow that does not report. */
    public NewFollowJson(
            @Nullable String action,
            @Nullable String link,
            @Nullable Boolean atNode,
            @Nullable Boolean listed,
            @Nullable String allow,
            @Nullable List<String> require,
            @Nullable String delay,
            @Nullable String probe,
            @Nullable Boolean live,
            @Nullable Boolean dropRequire) {
        this(action, link, atNode, listed, allow, require, delay, probe, live, dropRequire, null, null);
    }

    /** Makes a request that drops no requirement. */
    public NewFollowJson(
            @Nullable String action,
            @Nullable String link,
            @Nullable Boolean atNode,
            @Nullable Boolean listed,
            @Nullable String allow,
            @Nullable List<String> require,
            @Nullable String delay,
            @Nullable String probe,
            @Nullable Boolean live) {
        this(action, link, atNode, listed, allow, require, delay, probe, live, null);
    }

    @Override
    public String toString() {
        return "NewFollowJson[" + action + "]";
    }
}
