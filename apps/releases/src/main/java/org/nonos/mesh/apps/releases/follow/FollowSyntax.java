package org.nonos.mesh.apps.releases.follow;

import com.google.common.net.InetAddresses;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.proof.attached.ProofName;
import org.nonos.mesh.proof.attached.ProofRequirement;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.rollout.report.FollowerReport;
import org.nonos.mesh.rollout.writer.FollowSpec;
import org.nonos.mesh.rollout.writer.ListenAddress;
import org.nonos.mesh.zone.ZoneLink;

/**
 * Reads follows as the operator writes them: {@code start stable.shop link=LINK delay=1m..10m}. A mistake is an {@link
 * IllegalArgumentException} whose message never repeats a value, because a link may stand in the wrong place.
 */
public final class FollowSyntax {

    /** A comma belongs to a value in {@code @1,2}, in {@code clock,random} and between the names of proofs. */
    private static final Pattern SEPARATOR = Pattern.compile(
            "(?i)[;\\r\\n]|,(?!\\d|(?:clock|random|unconfined|outside-links)\\b|(?:groth16|risc0|sp1|approved):)");

    private static final Pattern PATH = Pattern.compile("/(?:[\\w.~!$&'()*+,;=:@/?-]|%\\p{XDigit}{2}){0,255}");
    private static final Pattern LISTEN =
            Pattern.compile("(?i)(?:(?:http://)?(localhost|\\*|[\\d.]+|\\[[\\da-f:.]+]):)?(\\d{1,5})/?");
    private static final int MAX_PORT = 65_535;
    private static final String LOOPBACK = "127.0.0.1";
    private static final Set<String> FLAGS = Set.of("public", "listed", "direct", "live", "report", "replica");
    private static final Set<String> SINGLE =
            Set.of("link", "link-file", "delay", "probe", "report-as", "listen", "folder");
    private static final Set<String> REPEATABLE = Set.of("allow", "require");
    private static final int MAX_WORD_CHARS = 16_384;

    private final Map<String, List<String>> options = new HashMap<>();

    private FollowSyntax() {}

    /**
     * Reads the list in the settings, which may have been split at every comma.
     *
     * @param files returns the text of the file that a {@code link-file} names
     */
    public static List<FollowSpec> list(List<String> items, UnaryOperator<String> files) {
        List<FollowSpec> specs = new ArrayList<>();
        for (String line : SEPARATOR
                .splitAsStream(String.join(",", items))
                .map(TypedText::line)
                .filter(it -> !it.isBlank())
                .toList()) {
            List<String> words = List.of(line.strip().split("\\h+"));
            try {
                FollowSpec spec = read(words, files);
                require(
                        specs.size() < FollowTable.MAX_FOLLOWS,
                        "a node may have at most " + FollowTable.MAX_FOLLOWS + " follows");
                require(
                        specs.stream().noneMatch(it -> it.name().equals(spec.name())),
                        "an earlier entry has the same name; remove one of the two");
                require(
                        !spec.terms().atNode()
                                || specs.stream().noneMatch(it -> it.terms().atNode()),
                        "only one entry can be public, because the node's address has one port 80");
                specs.forEach(it -> requireApart(it, spec));
                specs.add(spec);
            } catch (IllegalArgumentException e) {
                String name = words.stream()
                        .limit(2)
                        .flatMap(it -> LabelName.parse(it).asOptional().stream())
                        .map(it -> " (" + it.text() + ")")
                        .findFirst()
                        .orElse("");
                throw new IllegalArgumentException("entry " + (specs.size() + 1) + name + ": " + e.getMessage(), e);
            }
        }
        return List.copyOf(specs);
    }

    /** Reads one follow that does not come from the settings, and so may name neither a file nor a folder. */
    public static FollowSpec entry(List<String> words) {
        FollowSpec spec = read(words, _ -> {
            throw new IllegalArgumentException("link-file is allowed only in the settings");
        });
        require(spec.folder().isEmpty(), "folder is allowed only in the settings");
        return spec;
    }

    private static FollowSpec read(List<String> words, UnaryOperator<String> files) {
        require(
                words.size() >= 2 && words.getFirst().matches("(?i)start|seed"),
                "it needs the action start or seed and then a name, as in \"start stable.shop\"");
        LabelName name = valueOf(LabelName.parse(words.get(1)));
        FollowSyntax syntax = new FollowSyntax();
        words.stream().skip(2).forEach(syntax::add);
        String probe = syntax.one("probe").orElse("/");
        require(
                PATH.matcher(probe).matches(),
                "probe must be a path like /health of at most 256 characters, percent-encoded as in a URL");
        Optional<ZoneLink> link = syntax.link(files);
        FollowSpec.Terms terms = syntax.terms(words.getFirst().equalsIgnoreCase("start"));
        return new FollowSpec(
                name,
                link,
                terms,
                syntax.one("delay").map(it -> valueOf(FollowDelay.parse(it))).orElse(FollowDelay.NONE),
                probe,
                syntax.has("live"),
                syntax.reportAs(),
                syntax.has("replica"),
                syntax.has("direct"),
                syntax.one("listen").map(FollowSyntax::listen),
                syntax.one("folder").map(FollowSyntax::folder));
    }

    /** Reads a port, or an IP address and a port. The form {@code :8080} is refused, because programs disagree about its meaning. */
    private static ListenAddress listen(String typed) {
        String rule =
                "listen takes a port such as 8080, which only this machine can reach, or an IP address and a port such as 0.0.0.0:8080 or [::]:8080";
        Matcher parts = LISTEN.matcher(typed);
        require(parts.matches(), rule);
        String given = Objects.requireNonNullElse(parts.group(1), LOOPBACK).toLowerCase(Locale.ROOT);
        String host = switch (given) {
            case "localhost" -> LOOPBACK;
            case "*" -> ListenAddress.EVERYWHERE;
            default -> given.replaceAll("[\\[\\]]", "");
        };
        int port = Integer.parseInt(parts.group(2));
        require(InetAddresses.isInetAddress(host) && port >= 1 && port <= MAX_PORT, rule);
        return new ListenAddress(host, port);
    }

    private static String folder(String typed) {
        String path = typed.replaceAll("/+", "/").replaceFirst("/$", "");
        require(
                path.matches("(/(?!\\.\\.?(/|$))[^/\\p{C}]+){1,64}"),
                "folder must be an absolute Unix path such as /releases/app, without dots as names");
        return path;
    }

    private static void requireApart(FollowSpec earlier, FollowSpec spec) {
        require(
                earlier.listen()
                        .flatMap(it -> spec.listen().filter(it::collidesWith))
                        .isEmpty(),
                "an earlier entry listens on the same port; give each site its own");
        require(
                earlier.folder()
                        .flatMap(one -> spec.folder()
                                .filter(other -> (one + "/").startsWith(other + "/") || other.startsWith(one + "/")))
                        .isEmpty(),
                "its folder overlaps that of an earlier entry; give each follow its own");
    }

    private void add(String word) {
        require(word.length() <= MAX_WORD_CHARS, "an option may have at most " + MAX_WORD_CHARS + " characters");
        String[] parts = word.split("=", 2);
        String key = parts[0].toLowerCase(Locale.ROOT).replaceFirst("^--", "");
        String value = parts.length == 2 ? TypedText.line(parts[1]) : "";
        if (FLAGS.contains(key)) {
            require(parts.length == 1, key + " takes no value; write the word alone, or leave it out");
        } else {
            require(
                    SINGLE.contains(key) || REPEATABLE.contains(key),
                    (key.matches("[a-z_-]{1,16}") ? key : "one word")
                            + " is not an option; use link=, link-file=, public, listed, direct, allow=, require=, delay=, probe=, listen=, folder=, live, report, report-as= or replica");
            require(!value.isBlank(), key + " is empty; write " + key + "=VALUE without spaces, or leave it out");
        }
        require(
                !value.toLowerCase(Locale.ROOT).contains("require="),
                "an option runs into the require= after it; put a space between them");
        require(!has(key) || REPEATABLE.contains(key), key + " is given twice");
        options.computeIfAbsent(key, _ -> new ArrayList<>()).add(value);
    }

    private Optional<ZoneLink> link(UnaryOperator<String> files) {
        require(!has("link") || !has("link-file"), "give either link or link-file");
        Optional<String> saved = one("link-file").map(files);
        require(
                saved.filter(String::isBlank).isEmpty(),
                "its link-file is empty; write the zone's link into that file, or into the Secret that provides it");
        Optional<ZoneLink> link = one("link").or(() -> saved).map(it -> valueOf(ZoneLink.parse(it)));
        require(
                link.map(ZoneLink::path).orElse("").isEmpty(),
                "the link must lead to the whole zone; leave its path out");
        return link;
    }

    private FollowSpec.Terms terms(boolean serves) {
        for (String key : List.of("public", "probe", "listen")) {
            require(serves || !has(key), key + " applies only to start, because a seed runs nothing");
        }
        List<String> allowed = all("allow").stream()
                .flatMap(it -> Stream.of(it.toLowerCase(Locale.ROOT).split("[+,\\s]+")))
                .distinct()
                .sorted()
                .toList();
        require(
                Set.of("clock", "random", "unconfined", FollowSpec.Terms.OUTSIDE_LINKS)
                        .containsAll(allowed),
                "allow takes clock, random, unconfined and outside-links, with commas between them");
        require(
                serves || allowed.stream().allMatch(FollowSpec.Terms.OUTSIDE_LINKS::equals),
                "allow applies only to start, except for outside-links, because a seed runs nothing");
        List<String> required = valueOf(PolicyName.among(all("require")))
                .map(it -> List.of(it.toString()))
                .orElseGet(() -> valueOf(ProofRequirement.parse(all("require"))).anyOf().stream()
                        .map(ProofName::toString)
                        .toList());
        return new FollowSpec.Terms(
                serves, has("public"), !serves || has("public") || has("listed"), allowed, required);
    }

    private Optional<String> reportAs() {
        require(has("report") || !has("report-as"), "report-as applies only with report");
        require(all("report-as").stream().allMatch(FollowerReport::isName), FollowerReport.NAME_RULE);
        return one("report-as").or(() -> one("report"));
    }

    private boolean has(String key) {
        return options.containsKey(key);
    }

    private List<String> all(String key) {
        return options.getOrDefault(key, List.of());
    }

    private Optional<String> one(String key) {
        return all(key).stream().findFirst();
    }

    private static <T> T valueOf(Decoded<T> parsed) {
        if (parsed instanceof Decoded.Refused<T> refused) {
            throw new IllegalArgumentException(refused.detail());
        }
        return parsed.asOptional().orElseThrow();
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
