package org.nonos.mesh.zone;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.nonos.mesh.protocol.identity.OnionAddress;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.text.Quotes;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Decoded;

/** Finds where a link begins and ends in a text from mail or chat. The rules are in {@code docs/spec/zones.md}. */
final class PastedLink {

    private static final int MAX_CANDIDATES = 32;
    private static final Pattern SCHEME = Pattern.compile("(?i)(?<![a-z0-9]|nonos-)mesh:(?://)?");
    private static final Pattern BARE_ADDRESS = Pattern.compile("(?i)\\W{0,4}(?:https?://)?(?=[a-z0-9\\n]{40})");
    private static final Pattern QUOTED_PRINTABLE = Pattern.compile("(?i)([?&;:/](?:at|min|invite))=(?-i:3D)");
    private static final Pattern SOFT_BREAK = Pattern.compile("(?i)(?<![?&;:/](?:at|min|invite))=\\n");
    private static final Pattern LINE_BREAK = Pattern.compile("\\h{0,8}\\R[>\\h]*+");
    /** Without the joiners, which file names contain. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}&&[^\\x{200c}\\x{200d}]]");

    private static final Pattern QUERY = Pattern.compile("\\?\\w+=");
    private static final Pattern WORD_END = Pattern.compile("\\h|\\n\\n");
    private static final Pattern TRAILING_PUNCTUATION = Pattern.compile("(?:[.,;:!?*。]|" + Quotes.ANY + "){1,8}\\z");

    /** An address as it was found: its scheme begins at {@code start}, and its digits end before {@code end}. */
    private record Candidate(int start, int end, String digits) {}

    private PastedLink() {}

    static Decoded<ZoneLink> find(String pasted) {
        if (pasted.length() > InvitationText.MAX_CHARS) {
            return Decoded.refused("oversized", "the text is too long; give only the link");
        }
        String text = WebAddress.LINK_START.matcher(normalize(pasted)).replaceAll("mesh:");
        List<Candidate> candidates = candidates(text);
        List<Candidate> valid = candidates.stream()
                .filter(it -> ZoneAddress.parse(it.digits()).isOk())
                .toList();
        if (valid.isEmpty()) {
            return explain(text, candidates);
        }
        Set<Decoded<ZoneLink>> links = new HashSet<>();
        for (int i = 0; i < valid.size(); i++) {
            Candidate found = valid.get(i);
            int limit = i + 1 < valid.size()
                    ? Math.max(found.end(), valid.get(i + 1).start())
                    : text.length();
            links.add(ZoneAddress.parse(found.digits()).then(address -> link(address, text, found, limit)));
        }
        return links.size() == 1
                ? links.iterator().next()
                : Decoded.refused("several-links", "the text has several links; give one of them");
    }

    private static Decoded<ZoneLink> link(ZoneAddress address, String text, Candidate found, int limit) {
        return ContactText.read(text.substring(0, limit), found.end())
                .then(it -> LinkSyntax.parse(
                        ZoneLink.to(address).plus(it.contacts()),
                        tail(text, new Candidate(found.start(), it.end(), found.digits()), limit)));
    }

    private static String normalize(String pasted) {
        String text = LINE_BREAK
                .matcher("\n" + INVISIBLE.matcher(pasted).replaceAll(""))
                .replaceAll("\n");
        String unbroken = text.replace("=\n", "");
        // The marker is in capitals; in a link that is all capitals, as in a QR code, it is the start of a value.
        Matcher encoded = QUOTED_PRINTABLE.matcher(unbroken);
        boolean quotedPrintable = encoded.find() && !text.contains("MESH:");
        return TypedText.line(
                quotedPrintable
                        ? encoded.replaceAll("$1=")
                        : SOFT_BREAK.matcher(text).replaceAll(""));
    }

    private static List<Candidate> candidates(String text) {
        Matcher bare = BARE_ADDRESS.matcher(text);
        return Stream.concat(
                        bare.lookingAt() ? Stream.of(bare.toMatchResult()) : Stream.empty(),
                        SCHEME.matcher(text).results())
                .limit(MAX_CANDIDATES)
                .map(prefix -> candidate(text, prefix))
                .toList();
    }

    /** An address has a fixed length, so white space within it can be skipped. */
    private static Candidate candidate(String text, MatchResult prefix) {
        StringBuilder digits = new StringBuilder();
        int at = prefix.end();
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            boolean complete = digits.length() >= ZoneAddress.CHARS;
            if (Character.isLetterOrDigit(c) && (c < 128 || !complete)) {
                digits.append(c);
            } else if (complete || !(c == '\n' || Character.isSpaceChar(c))) {
                break;
            }
        }
        boolean suffix = text.regionMatches(true, at, OnionAddress.SUFFIX, 0, OnionAddress.SUFFIX.length());
        return new Candidate(prefix.start(), suffix ? at + OnionAddress.SUFFIX.length() : at, digits.toString());
    }

    /** The path and parameters, which have no fixed length. */
    private static String tail(String text, Candidate found, int limit) {
        String rest = beforeDelimiter(text.substring(found.end(), limit));
        String[] words = WORD_END.split(rest, 2);
        String joined = LinkSyntax.withQuestionMark(words[0].replace("\n", ""));
        if (!joined.startsWith("/") && !joined.startsWith("?")) {
            return "";
        }
        boolean first = found.start() == 0;
        String tail;
        if (QUERY.matcher(joined).find()) {
            tail = joined;
        } else if (joined.matches("/.+")
                && (text.startsWith("<", found.start() - 1) || first && !text.contains("\n"))) {
            tail = rest.replace("\n", "").strip();
        } else {
            tail = first && words.length == 1 ? joined : words[0].split("\n", 2)[0];
        }
        return TRAILING_PUNCTUATION.matcher(tail).replaceFirst("");
    }

    /** Brackets that open within the link belong to it, as in "photo(1).jpg". */
    private static String beforeDelimiter(String text) {
        int depth = 0;
        for (int i = 0; i < text.length(); i++) {
            switch (text.charAt(i)) {
                case '(', '[', '{' -> depth++;
                case ')', ']', '}' -> depth--;
                case '<', '>', '"', '`', '|' -> depth = -1;
                default -> {}
            }
            if (depth < 0) {
                return text.substring(0, i);
            }
        }
        return text;
    }

    private static Decoded<ZoneLink> explain(String text, List<Candidate> candidates) {
        if (ServiceAddress.hasKeyLabel(text)) {
            return ServiceAddress.parse(text).then(_ -> otherKind("the post-quantum address of a service"));
        }
        String digits = candidates.stream()
                .map(Candidate::digits)
                .min(Comparator.comparingInt(it -> Math.abs(it.length() - ZoneAddress.CHARS)))
                .orElse("");
        if (TypedId.parse(digits).isOk()) {
            return otherKind("the id of a capsule or node");
        }
        if (OnionAddress.parse(digits).isOk() || ServiceAddress.parse(digits).isOk()) {
            return otherKind("the address of a node or service");
        }
        if (candidates.isEmpty() && text.contains(Ticket.PREFIX)) {
            return otherKind("a ticket, for mesh mirror use");
        }
        if (candidates.isEmpty()) {
            return text.contains(Invitation.PREFIX)
                    ? otherKind("an invitation")
                    : Decoded.refused("not-a-link", "a link begins with mesh:");
        }
        return ZoneAddress.parse(digits).then(address -> Decoded.ok(ZoneLink.to(address)));
    }

    private static Decoded<ZoneLink> otherKind(String kind) {
        return Decoded.refused(
                "other-kind", "this is " + kind + "; a link is mesh: and " + ZoneAddress.CHARS + " characters");
    }
}
