package org.nonos.mesh.rollout.writer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.follow.FollowJson;
import org.nonos.mesh.admin.follow.NewFollowJson;
import org.nonos.mesh.protocol.text.Durations;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.ZoneLink;

/**
 * What the operator has asked of one follow. Nothing in it comes from the publisher. The settings, REST and the commands all make this
 * record, and its constructor throws an {@link IllegalArgumentException} for options that contradict each other.
 *
 * @param link the zone's link; it is empty if the node knows the zone by its name
 * @param reportAs is present if the follow reports; an empty text stands for the machine's host name
 * @param replica whether the follow's silence holds no rollout up
 * @param direct whether fetches skip the relays; lookups of the label never do
 * @param listen is the ordinary HTTP port of a site
 * @param folder is the absolute path at which the node writes the files of each version; only the settings can name one
 */
public record FollowSpec(
        LabelName name,
        Optional<ZoneLink> link,
        Terms terms,
        FollowDelay delay,
        String probePath,
        boolean live,
        Optional<String> reportAs,
        boolean replica,
        boolean direct,
        Optional<ListenAddress> listen,
        Optional<String> folder) {

    /**
     * The conditions under which a version runs. When they change, the running version is checked again.
     *
     * @param serves true for {@code start}, and false for a seed or a folder
     * @param listed whether versions are fetched and offered in public
     */
    public record Terms(boolean serves, boolean atNode, boolean listed, List<String> allowed, List<String> required) {
        public static final String OUTSIDE_LINKS = "outside-links";

        /** Returns whether the follow's folder may get symbolic links that lead to nothing within the release. */
        public boolean allowsOutsideLinks() {
            return allowed.contains(OUTSIDE_LINKS);
        }

        /** Returns whether a version that is served under the earlier terms may stay at its address without being checked first. */
        public boolean admitsAllOf(Terms earlier) {
            return serves == earlier.serves
                    && atNode == earlier.atNode
                    && allowed.containsAll(earlier.allowed)
                    && (required.isEmpty() || (!earlier.required.isEmpty() && required.containsAll(earlier.required)));
        }
    }

    public FollowSpec {
        require(
                terms.listed() || !direct,
                "a hidden site cannot fetch directly, because its sources would see its node; leave direct out, or make the site listed or public");
        require(
                terms.listed() || !terms.serves() || reportAs.isEmpty(),
                "a hidden site cannot report, because a report names its node; leave report out, or make the site listed or public");
        require(reportAs.isPresent() || !replica, "replica applies only with report");
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Describes a folder that a command writes. The zone's name is only a placeholder, because the node reads what the user has typed. */
    public static FollowSpec ofFolder(
            Label label,
            boolean listed,
            List<String> required,
            FollowDelay delay,
            boolean live,
            Optional<String> reportAs,
            boolean replica,
            boolean direct) {
        return new FollowSpec(
                new LabelName(label, new Petname(FollowJson.FOLDER)),
                Optional.empty(),
                new Terms(false, false, listed, List.of(), required),
                delay,
                "/",
                live,
                reportAs,
                replica,
                listed && direct,
                Optional.empty(),
                Optional.empty());
    }

    /** Leaves out all that a command's folder cannot have, such as a port or a path on the node. */
    public FollowSpec forFolder() {
        return ofFolder(name.label(), terms.listed(), terms.required(), delay, live, reportAs, replica, direct);
    }

    /** Leaves out all that applies only to releases. */
    public FollowSpec forSharedFolder() {
        return ofFolder(name.label(), false, List.of(), delay, live, Optional.empty(), false, false);
    }

    public FollowSpec requiring(List<String> required) {
        return new FollowSpec(
                name,
                link,
                new Terms(terms.serves(), terms.atNode(), terms.listed(), terms.allowed(), required),
                delay,
                probePath,
                live,
                reportAs,
                replica,
                direct,
                listen,
                folder);
    }

    public FollowSpec linked(Optional<ZoneLink> other) {
        return new FollowSpec(name, other, terms, delay, probePath, live, reportAs, replica, direct, listen, folder);
    }

    /** Returns the request that repeats this follow. It has no link, which a follow keeps by itself. */
    public NewFollowJson options() {
        return options(listen.map(ListenAddress::text).orElse(null), null);
    }

    /** Returns that request with a port as the user has typed it, and with her choice about an earlier requirement. */
    public NewFollowJson options(@Nullable String typedListen, @Nullable Boolean dropRequire) {
        return new NewFollowJson(
                action(),
                null,
                terms.atNode(),
                terms.listed(),
                terms.allowed().isEmpty() ? null : String.join(",", terms.allowed()),
                terms.required(),
                delay.equals(FollowDelay.NONE) ? null : typed(delay),
                terms.serves() ? probePath : null,
                live,
                dropRequire,
                reportAs.isPresent(),
                reportAs.filter(it -> !it.isEmpty()).orElse(null),
                direct,
                typedListen,
                replica);
    }

    /** Returns a delay as a request gives it. */
    public static String typed(FollowDelay delay) {
        return LongStream.of(delay.minMillis(), delay.maxMillis())
                .distinct()
                .mapToObj(FollowSpec::inLargestUnit)
                .collect(Collectors.joining(".."));
    }

    private static String inLargestUnit(long millis) {
        String unit = Stream.of("d", "h", "m", "s")
                .filter(it -> millis % Durations.unitMillis(it) == 0)
                .findFirst()
                .orElse("ms");
        return millis == 0 ? "0s" : millis / Durations.unitMillis(unit) + unit;
    }

    public String action() {
        return terms.serves() ? "start" : "seed";
    }

    /** Returns the words from which {@code FollowSyntax} makes the same follow. They include the link, but not the folder, which is read from the settings at each start. */
    public List<String> secretWords() {
        List<String> words = new ArrayList<>(List.of(action(), name.text(), "delay=" + delay.text()));
        link.ifPresent(it -> words.add("link=" + it.secretText()));
        terms.allowed().forEach(it -> words.add("allow=" + it));
        terms.required().forEach(it -> words.add("require=" + it));
        words.addAll(terms.serves() ? List.of("probe=" + probePath) : List.of());
        words.addAll(terms.atNode() ? List.of("public") : List.of());
        words.addAll(terms.listed() ? List.of("listed") : List.of());
        words.addAll(live ? List.of("live") : List.of());
        words.addAll(direct ? List.of("direct") : List.of());
        reportAs.ifPresent(it -> words.addAll(it.isEmpty() ? List.of("report") : List.of("report", "report-as=" + it)));
        words.addAll(replica ? List.of("replica") : List.of());
        listen.ifPresent(it -> words.add("listen=" + it.text()));
        return words;
    }
}
