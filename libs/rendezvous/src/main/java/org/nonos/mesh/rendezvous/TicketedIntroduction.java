package org.nonos.mesh.rendezvous;

import java.util.Arrays;
import java.util.Optional;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;

/**
 * An introduction, followed by the ticket of the service's last reply if there was one. Rendezvous with one ticket share the
 * service's circuit to the point. The point never sees the ticket, so it cannot test which service such a circuit comes from.
 */
public record TicketedIntroduction(Introduction introduction, Optional<Bytes32> ticket) {

    public byte[] encode() {
        ByteWriter out = new ByteWriter().bytes(introduction.encode());
        ticket.ifPresent(out::bytes32);
        return out.toArray();
    }

    public static Decoded<TicketedIntroduction> decode(byte[] bytes) {
        int end = bytes.length == Introduction.BYTES + Bytes32.LENGTH ? Introduction.BYTES : bytes.length;
        Optional<Bytes32> ticket = ticketIn(Arrays.copyOfRange(bytes, end, bytes.length));
        return Introduction.decode(Arrays.copyOf(bytes, end))
                .then(introduction -> Decoded.ok(new TicketedIntroduction(introduction, ticket)));
    }

    /** A service's reply begins with it.  */
    static Optional<Bytes32> ticketIn(byte[] reply) {
        return reply.length < Bytes32.LENGTH
                ? Optional.empty()
                : Optional.of(Bytes32.of(Arrays.copyOf(reply, Bytes32.LENGTH)));
    }

    @Override
    public String toString() {
        return "TicketedIntroduction[]";
    }
}
