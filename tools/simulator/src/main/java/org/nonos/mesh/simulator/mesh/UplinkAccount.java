package org.nonos.mesh.simulator.mesh;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.nonos.mesh.onion.cell.Cell;
import org.nonos.mesh.onion.cell.CellCommand;
import org.nonos.mesh.onion.cell.RelayMessage;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.state.message.StreamCodec;
import org.nonos.mesh.state.message.StreamMessage;
import org.nonos.mesh.state.message.StreamMessage.Need;

/** Divides what one node sends by its purpose. An answer counts with its whole cells, as soon as it is queued. */
final class UplinkAccount {

    private static final String OTHER_CELLS = "relaying and stream control";

    private final Map<String, Long> bytesByPurpose = new TreeMap<>();
    private final Map<Long, Need> needsByStream = new HashMap<>();

    void sent(Layer layer, long bytes) {
        bytesByPurpose.merge(layer == Layer.GATEWAY ? OTHER_CELLS : layer.id(), bytes, Long::sum);
    }

    void cells(byte[][] cells) {
        for (byte[] cell : cells) {
            CellCommand command = Cell.command(cell);
            if (!command.isRelay()) {
                assign(command.ofCircuit() ? "circuit handshakes" : "link upkeep", 1);
            }
        }
    }

    void asked(long stream, byte[] request) {
        if (StreamCodec.decode(request).asOptional().orElse(null) instanceof StreamMessage.GetHave asked) {
            needsByStream.put(stream, asked.need());
        }
    }

    void answered(long stream, byte[] answer) {
        String purpose = switch (StreamCodec.decode(answer).asOptional().orElseThrow()) {
            case StreamMessage.Shard _ -> "shards for " + needsByStream.getOrDefault(stream, Need.UNAWARE);
            case StreamMessage.Padding _ -> "padding";
            case StreamMessage.Have _ -> "HAVE";
            case StreamMessage.Refused _ -> "REFUSED";
            default -> "other answers";
        };
        assign(purpose, Math.ceilDiv(Integer.BYTES + answer.length, RelayMessage.MAX_DATA_BYTES));
    }

    private void assign(String purpose, long cells) {
        bytesByPurpose.merge(purpose, cells * Cell.CELL_BYTES, Long::sum);
        bytesByPurpose.merge(OTHER_CELLS, -cells * Cell.CELL_BYTES, Long::sum);
    }

    /** Lists the purposes that have cost at least 10 kB. */
    String describe() {
        return bytesByPurpose.entrySet().stream()
                .filter(entry -> entry.getValue() >= 10_000)
                .map(entry -> String.format(Locale.ROOT, "%s %.2f", entry.getKey(), entry.getValue() / 1e6))
                .collect(Collectors.joining(", "));
    }
}
