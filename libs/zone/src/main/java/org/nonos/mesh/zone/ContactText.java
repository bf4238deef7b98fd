package org.nonos.mesh.zone;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * The contacts in a link or ticket: each is a plus sign and base32. No shell treats the sign specially.
 *
 * @param end the index in the text after the last of them
 */
record ContactText(List<Contact> contacts, int end) {

    /** A contact begins with a letter, unlike the phone number in a mail's signature. */
    private static final Pattern SIGN = Pattern.compile("([\\n\\h]{0,8})(?:\\+|%2[bB])(?!\\d)");

    /** Whole bytes, of which the first is the length. */
    private static final int FIRST_DIGITS = 8;

    static String format(List<Contact> contacts) {
        return contacts.stream().map(it -> "+" + Base32.encode(it.encode())).collect(Collectors.joining());
    }

    /** Reads those that begin at {@code start}, if any. After white space, a sign without a valid contact is other text. */
    static Decoded<ContactText> read(String text, int start) {
        List<Contact> contacts = new ArrayList<>();
        int end = start;
        for (Matcher sign = SIGN.matcher(text); sign.region(end, text.length()).lookingAt(); ) {
            StringBuilder digits = new StringBuilder();
            int at = collect(text, sign.end(), FIRST_DIGITS, digits);
            int bytes = Base32.decode(digits.toString())
                    .asOptional()
                    .filter(it -> it.length > 0)
                    .map(it -> it[0] & 0xff)
                    .orElse(0);
            at = collect(text, at, Base32.digits(bytes), digits);
            Optional<Contact> contact =
                    Base32.decode(digits.toString()).then(Contact::decode).asOptional();
            if (contact.isEmpty() && !sign.group(1).isEmpty()) {
                break;
            }
            if (contact.isEmpty()) {
                return Decoded.refused("mistyped", "the part after + is wrong or cut off; copy it again");
            }
            contacts.add(contact.get());
            end = at;
        }
        return Decoded.ok(new ContactText(contacts, end));
    }

    /** Fills {@code digits} up to that count, skipping white space, and returns the next index. */
    private static int collect(String text, int start, int count, StringBuilder digits) {
        int at = start;
        for (; at < text.length() && digits.length() < count; at++) {
            char c = text.charAt(at);
            if (c != '\n' && !Character.isSpaceChar(c)) {
                digits.append(Character.toLowerCase(c));
            }
        }
        return at;
    }
}
