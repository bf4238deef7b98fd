package org.nonos.mesh.zone;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.identity.Base32;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * The right to store zones on one mirror.
 *
 * @param contact of that mirror; without one the ticket works only within its mesh
 */
public record Ticket(NodeId mirror, byte[] secret, Optional<Contact> contact) {

    public static final int SECRET_BYTES = 19;

    static final String PREFIX = "mesh-ticket:";
    private static final int CHECKSUM_BYTES = 4;
    private static final int CHARS = Base32.digits(Bytes32.LENGTH + SECRET_BYTES + CHECKSUM_BYTES);

    /** What mail and chat put into a long word. */
    private static final Pattern INSERTED = Pattern.compile("[\\s\\p{Z}\\p{Cf}>=]");

    public static Ticket generate(NodeId mirror, RandomGenerator random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return new Ticket(mirror, secret, Optional.empty());
    }

    /** The same right, with the way to the mirror. */
    public Ticket with(Contact way) {
        return new Ticket(mirror, secret, Optional.of(way));
    }

    /** Finds the ticket in pasted text. */
    public static Decoded<Ticket> parse(String pasted) {
        String text = INSERTED.matcher(pasted).replaceAll("").toLowerCase(Locale.ROOT);
        int start = text.indexOf(PREFIX);
        if (start < 0) {
            return Decoded.refused(
                    "not-a-ticket",
                    "this is not a ticket; a ticket begins with " + PREFIX
                            + " and is the first line that mesh mirror invite prints");
        }
        String found = text.substring(start, Math.min(text.length(), start + PREFIX.length() + CHARS));
        return Base32.decode(found.substring(PREFIX.length()))
                .asOptional()
                .map(ByteReader::new)
                .map(in -> new Ticket(new NodeId(in.bytes32()), in.bytes(SECRET_BYTES), Optional.empty()))
                .filter(ticket -> ticket.secret.length == SECRET_BYTES
                        && ticket.secretText().equals(found))
                .flatMap(ticket -> ticket.withContact(text, start + found.length()))
                .map(Decoded::ok)
                .orElse(Decoded.refused("mistyped", "the ticket is mistyped or cut off; copy it again"));
    }

    private Optional<Ticket> withContact(String text, int start) {

        return ContactText.read(text, start)
                .asOptional()
                .map(ContactText::contacts)
                .filter(all -> all.stream().allMatch(it -> it.node().equals(mirror)))
                .map(all -> new Ticket(mirror, secret, all.stream().findFirst()));
    }

    /** What people pass on. */
    public String secretText() {
        byte[] checksum =
                Hashes.domain("zone-ticket-checksum", mirror.toArray(), secret).toArray();
        return PREFIX
                + Base32.encode(new ByteWriter()
                        .bytes(mirror.toArray())
                        .bytes(secret)
                        .bytes(Arrays.copyOf(checksum, CHECKSUM_BYTES))
                        .toArray())
                + ContactText.format(contact.stream().toList());
    }

    @Override
    public String toString() {
        return "Ticket[]";
    }
}
