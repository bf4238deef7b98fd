package org.nonos.mesh.gateway.radio;

import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.protocol.air.AirFrame;
import org.nonos.mesh.protocol.air.AirSymbol;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;

/** A symbol whose signature was checked, as it is kept over restarts: {@code station 32 | frame var}. */
public record SignedSymbol(NodeId station, AirSymbol symbol) {

    public byte[] encode() {
        return new ByteWriter().bytes32(station.key()).var(symbol.encode()).toArray();
    }

    /** All that are whole and genuine: the end of a journal may be torn. */
    public static List<SignedSymbol> ofJournal(byte[] journal) {
        List<SignedSymbol> symbols = new ArrayList<>();
        ByteReader in = new ByteReader(journal);
        while (in.remaining() > 0 && !in.failed()) {
            NodeId station = new NodeId(in.bytes32());
            if (AirFrame.decode(in.var(AirFrame.MAX_BYTES)).asOptional().orElse(null) instanceof AirSymbol symbol
                    && symbol.isSignedBy(station)) {
                symbols.add(new SignedSymbol(station, symbol));
            }
        }
        return symbols;
    }
}
