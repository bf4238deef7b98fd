package org.nonos.mesh.zone;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.InvitationText;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.OnionAddress;
import org.nonos.mesh.protocol.wire.Decoded;

/** Writes and reads the path and parameters of a link; {@link PastedLink} decides where a link begins and ends. */
final class LinkSyntax {

    // Text may follow a value: the next line of a mail is joined to a link that may have been wrapped.
    private static final Pattern MIN = Pattern.compile("([0-9]{1,10})\\.([0-9]{1,10})(?![0-9])");
    private static final Pattern NODE = Pattern.compile("(?i)[0-9a-f]{64}|[a-z2-7]{56}");

    private static final Pattern CONTACTS = Pattern.compile("(?i)[^?]*+\\?[^+]*+(?=\\+[a-z2-7]{16})");

    private static final Pattern FIRST_SEPARATOR = Pattern.compile("\\?|(?:^:|//)(?=\\w+=)");
    private static final Pattern SEPARATOR = Pattern.compile("&(?:amp;)?|:(?=\\w+=)");

    private final List<NodeId> mirrors;
    private ZoneVersion min;
    private Optional<String> invitation = Optional.empty();

    private LinkSyntax(ZoneLink base) {
        this.mirrors = new ArrayList<>(base.mirrors());
        this.min = base.min();
    }

    /** Writes a link that no shell interprets. */
    static String format(ZoneLink link) {
        return format(link, link.path().isEmpty() && link.min().equals(ZoneVersion.FIRST) ? ":" : "//");
    }

    /** Writes a link for a mirror's page, which finds parameters only after a question mark. */
    static String formatForBrowsers(ZoneLink link) {
        return format(link, "?");
    }

    private static String format(ZoneLink link, String separator) {
        List<String> parameters = new ArrayList<>();
        if (!link.min().equals(ZoneVersion.FIRST)) {
            parameters.add("min=" + link.min());
        }
        link.mirrors()
                .forEach(node ->
                        parameters.add("at=" + node.onionAddress().text().replace(OnionAddress.SUFFIX, "")));
        link.invitation().ifPresent(uri -> parameters.add("invite=" + uri.substring(Invitation.PREFIX.length())));
        String path = link.path().isEmpty() ? "" : "/" + escape(link.path());
        String contacts = ContactText.format(link.contacts());
        String query = parameters.isEmpty() ? "" : separator + String.join(":", parameters);
        return "mesh:" + link.address().secretText()
                + (query.isEmpty() || separator.equals(":") ? contacts + path + query : path + query + contacts);
    }

    /** Published links may repeat the inviting node as this contact. It lacks the hash of the post-quantum key, so it must not be dialled. */
    private static List<Contact> inviterAsContact(ZoneLink link) {
        return link
                .inviter()
                .flatMap(it -> Contact.of(
                        it.record().facts().nodeId(),
                        it.record().facts().realmTag(),
                        Optional.empty(),
                        Contact.forStrangers(it.endpoints())))
                .stream()
                .toList();
    }

    private static ZoneLink withoutInviterAsContact(ZoneLink link) {
        if (link.contacts().isEmpty()) {
            return link;
        }
        List<Contact> contacts = new ArrayList<>(link.contacts());
        contacts.removeAll(inviterAsContact(link));
        return new ZoneLink(link.address(), link.path(), link.min(), link.mirrors(), link.invitation(), contacts);
    }

    /** Returns the path and parameters with a question mark between them, whichever separator they had. */
    static String withQuestionMark(String tail) {
        return FIRST_SEPARATOR.matcher(tail).replaceFirst("?");
    }

    /** Adds the path and parameters that follow an address or a petname to those of {@code base}. */
    static Decoded<ZoneLink> parse(ZoneLink base, String tail) {
        Matcher before = CONTACTS.matcher(tail);
        return before.lookingAt()
                ? ContactText.read(tail, before.end())
                        .then(it -> parseWithoutContacts(
                                base.plus(it.contacts()), before.group() + tail.substring(it.end())))
                : parseWithoutContacts(base, tail);
    }

    private static Decoded<ZoneLink> parseWithoutContacts(ZoneLink base, String tail) {
        String[] parts = tail.split("\\?", 2);
        LinkSyntax read = new LinkSyntax(base);
        for (String parameter : parts.length == 2 ? List.of(SEPARATOR.split(parts[1], -1)) : List.<String>of()) {
            Optional<String> problem = read.add(parameter);
            if (problem.isPresent()) {
                return Decoded.refused("bad-parameter", problem.get());
            }
        }
        return path(base.path(), parts[0])
                .then(path -> Decoded.ok(withoutInviterAsContact(new ZoneLink(
                        base.address(),
                        path,
                        read.min,
                        read.mirrors,
                        read.invitation.or(base::invitation),
                        base.contacts()))));
    }

    private static Decoded<String> path(String base, String escaped) {
        String inner = escaped.replaceAll("^/|/\\z", "");
        if (inner.isEmpty()) {
            return Decoded.ok(base);
        }
        return ZonePaths.decode(unescape(base.isEmpty() ? inner : escape(base) + "/" + inner));
    }

    /** Returns the parameter's problem. Unknown parameters are ignored, so that later releases can add some. */
    private Optional<String> add(String parameter) {
        String[] pair = parameter.split("=", 2);
        if (pair.length < 2) {
            return Optional.of("a parameter is cut off; copy the whole link, and write a ? in a file name as %3F");
        }
        return switch (pair[0].toLowerCase(Locale.ROOT)) {
            case "min" -> addMin(pair[1]);
            case "at" -> addMirror(pair[1]);
            case "invite" -> addInvitation(pair[1]);
            default -> Optional.empty();
        };
    }

    private Optional<String> addMin(String value) {
        Matcher numbers = MIN.matcher(value);
        if (numbers.lookingAt()) {
            long epoch = Long.parseLong(numbers.group(1));
            long revision = Long.parseLong(numbers.group(2));
            if (ZoneVersion.isValid(epoch, revision)) {
                min = Collections.max(List.of(min, new ZoneVersion(epoch, revision)));
                return Optional.empty();
            }
        }
        return Optional.of("min= needs a version such as 1.4; copy the link again");
    }

    private Optional<String> addMirror(String value) {
        Matcher digits = NODE.matcher(value);
        Optional<NodeId> node =
                digits.lookingAt() ? NodeId.parse(digits.group()).asOptional() : Optional.empty();
        if (node.isEmpty()) {
            return Optional.of("the node after at= is mistyped or cut off; copy the link again");
        }
        if (!mirrors.contains(node.get())) {
            mirrors.add(node.get());
        }
        return mirrors.size() > HeadSettings.MAX_MIRRORS
                ? Optional.of("a link names at most " + HeadSettings.MAX_MIRRORS + " nodes; remove the other at=")
                : Optional.empty();
    }

    private Optional<String> addInvitation(String value) {
        if (invitation.isPresent()) {
            return Optional.of("the link has several invitations; keep one");
        }
        String uri = Invitation.PREFIX + value;
        invitation = InvitationText.find(uri).asOptional();
        return Invitation.parse(uri) instanceof Decoded.Refused<Invitation> refused
                ? Optional.of("the link's invitation cannot be read: " + refused.detail())
                : Optional.empty();
    }

    /** Percent-encoding (RFC 3986), also of a final full stop, which would be taken for the end of a sentence. */
    private static String escape(String path) {
        StringBuilder text = new StringBuilder();
        for (byte b : path.getBytes(UTF_8)) {
            if (b > 0 && (Character.isLetterOrDigit(b) || "/-._~".indexOf(b) >= 0)) {
                text.append((char) b);
            } else {
                text.append('%').append(HexFormat.of().withUpperCase().toHexDigits(b));
            }
        }
        return text.toString().replaceAll("\\.$", "%2E");
    }

    /** A percent sign without two hexadecimal digits stands for itself, as in a typed "100%.txt". */
    private static byte[] unescape(String text) {
        byte[] in = text.getBytes(UTF_8);
        ByteArrayOutputStream out = new ByteArrayOutputStream(in.length);
        for (int i = 0; i < in.length; i++) {
            if (in[i] == '%'
                    && i + 2 < in.length
                    && HexFormat.isHexDigit(in[i + 1])
                    && HexFormat.isHexDigit(in[i + 2])) {
                out.write(HexFormat.fromHexDigit(in[i + 1]) << 4 | HexFormat.fromHexDigit(in[i + 2]));
                i += 2;
            } else {
                out.write(in[i]);
            }
        }
        return out.toByteArray();
    }
}
