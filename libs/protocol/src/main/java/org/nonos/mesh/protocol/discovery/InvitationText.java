package org.nonos.mesh.protocol.discovery;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * Finds an invitation in a text that people pasted or saved: wrapped and quoted by mail, in quotes, in a link, with a
 * sentence before and after it. The frame says how long it is, so its end is known, and whether some of it is missing.
 * What is found is still to be verified.
 */
public final class InvitationText {

    /** As much as a mail with an invitation may have, its head and a copy in HTML included. */
    public static final int MAX_CHARS = 65_536;

    private static final String SCHEME = "nonos-mesh:";
    private static final Pattern VERSION = Pattern.compile(SCHEME + "([0-9]{1,9}):");
    private static final Pattern PERCENT = Pattern.compile("%([0-7][0-9a-fA-F])");
    private static final Pattern SOFT_BREAK = Pattern.compile("=\\r?\\n[> ]*+");
    private static final Pattern DASH = Pattern.compile("\\p{Pd}");

    /** The digits of "NONO", with which every frame begins: enough to know one whose prefix was not selected. */
    private static final String MAGIC = "jzhu4t";

    /** Ten bytes: the frame's head of nine, and one more, which every frame has. */
    private static final int HEAD_DIGITS = 16;

    private InvitationText() {}

    /** The invitation as its node wrote it. */
    public static Decoded<String> find(String pasted) {
        if (pasted.length() > MAX_CHARS) {
            return Decoded.refused("oversized", "the text has more than " + MAX_CHARS + " characters");
        }
        String text = plain(pasted);
        int at = start(text);
        if (at < 0) {
            return noneFound(text);
        }
        return cut(text, at)
                .then(digits -> isAnother(text, digits, at + digits.length())
                        ? Decoded.refused("several-invitations", "the text holds several invitations; give one of them")
                        : Decoded.ok(Invitation.PREFIX + digits));
    }

    /** Without space and quoting, in lower case, with the characters that links and mails write as numbers. */
    private static String plain(String pasted) {
        String unbroken = SOFT_BREAK.matcher(pasted).replaceAll("");
        String decoded = PERCENT.matcher(unbroken)
                .replaceAll(hex -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(hex.group(1), 16))));
        return DASH.matcher(TypedText.word(decoded)).replaceAll("-").toLowerCase(Locale.ROOT);
    }

    /** Where the digits begin, or -1. */
    private static int start(String text) {
        int whole = text.indexOf(Invitation.PREFIX + MAGIC);
        int prefix = whole < 0 ? text.indexOf(Invitation.PREFIX) : whole;
        if (prefix >= 0) {
            return prefix + Invitation.PREFIX.length();
        }
        return text.startsWith(MAGIC) ? 0 : -1;
    }

    private static Decoded<String> noneFound(String text) {
        if (text.contains("mesh-ticket:")) {
            return Decoded.refused("not-an-invitation", "this is a mirror's ticket; give it to mesh mirror use");
        }
        Matcher version = VERSION.matcher(text);
        return version.find()
                ? newer(version.group(1))
                : Decoded.refused("not-an-invitation", "an invitation begins with " + Invitation.PREFIX);
    }

    private static Decoded<String> newer(String version) {
        return Decoded.refused(
                "unknown-version",
                "it has format version " + version + ", but this program only reads version " + TlvFrame.VERSION
                        + "; update this program");
    }

    /** As many digits as the frame's head says. */
    private static Decoded<String> cut(String text, int from) {
        int end = from;
        while (end < text.length() && Base32.isDigit(text.charAt(end))) {
            end++;
        }
        int digits = end - from;
        if (digits < HEAD_DIGITS) {
            return text.length() - from < HEAD_DIGITS ? cutOff() : badDigit(digits);
        }
        ByteReader head = new ByteReader(Base32.decode(text.substring(from, from + HEAD_DIGITS))
                .asOptional()
                .orElseThrow());
        if (head.u32() != TlvFrame.MAGIC) {
            return Decoded.refused(
                    digits > Invitation.MAX_CHARS ? "oversized" : "bad-magic",
                    "the text after the prefix is not an invitation");
        }
        int version = head.u8();
        if (version != TlvFrame.VERSION) {
            return newer(Integer.toString(version));
        }
        head.u16(); // type and flags: the frame's own reader looks at them
        int wanted = Base32.digits(TlvFrame.HEADER_BYTES + head.u16());
        if (digits >= wanted) {
            return Decoded.ok(text.substring(from, from + wanted));
        }
        return text.length() - from < wanted ? cutOff() : badDigit(digits);
    }

    private static Decoded<String> cutOff() {
        return Decoded.refused("cut-off", "it is cut off; copy all of it");
    }

    private static Decoded<String> badDigit(int before) {
        return Decoded.refused(
                "bad-base32",
                "character " + (before + 1) + " after " + Invitation.PREFIX + " is not one of a-z, 2-7; copy it again");
    }

    /** Whether another invitation follows; the same one may, as mails and links show it twice. */
    private static boolean isAnother(String text, String digits, int from) {
        int next = text.indexOf(Invitation.PREFIX + MAGIC, from);
        return next >= 0 && !text.startsWith(digits, next + Invitation.PREFIX.length());
    }
}
