package org.nonos.mesh.proof.formats;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.proof.bn254.G1;
import org.nonos.mesh.proof.bn254.G2;
import org.nonos.mesh.proof.groth16.JsonTree;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Holds the arguments of a Solidity verifier: the proof's eight numbers and perhaps the public inputs. They come as nested lists, or
 * as the ABI's words of 32 bytes.
 */
record Calldata(List<JsonTree> numbers, Optional<JsonTree> inputs) {

    private static final int PROOF_NUMBERS = 8;
    private static final int SELECTOR_BYTES = 4;

    /** Returns empty for JSON of another shape. */
    static Optional<Calldata> of(JsonTree tree) {
        List<JsonTree> items = tree.items();
        if (flat(items).size() == PROOF_NUMBERS && items.size() != 2 && items.size() != 4) {
            return Optional.of(new Calldata(flat(items), Optional.empty()));
        }
        if (items.isEmpty() || !(items.getLast() instanceof JsonTree.Row inputs)) {
            return Optional.empty();
        }
        List<JsonTree> numbers = flat(items.subList(0, items.size() - 1));
        return numbers.size() == PROOF_NUMBERS
                ? Optional.of(new Calldata(numbers, Optional.of(inputs)))
                : Optional.empty();
    }

    /** Returns the lists of an encoded call, with or without its selector. Other files have such lengths too, so A and B must be points. */
    static Optional<JsonTree> fromAbi(byte[] call) {
        int start = call.length % Bytes32.LENGTH;
        int count = call.length / Bytes32.LENGTH;
        if ((start != 0 && start != SELECTOR_BYTES)
                || count <= PROOF_NUMBERS
                || !G1.decode(Arrays.copyOfRange(call, start, start + G1.BYTES)).isOk()
                || !G2.decode(Arrays.copyOfRange(call, start + G1.BYTES, start + 3 * G1.BYTES))
                        .isOk()) {
            return Optional.empty();
        }
        List<JsonTree> words = IntStream.range(0, count)
                .<JsonTree>mapToObj(i -> new JsonTree.Text(
                        new BigInteger(1, call, start + i * Bytes32.LENGTH, Bytes32.LENGTH).toString()))
                .toList();
        return Optional.of(JsonPoints.row(
                new JsonTree.Row(words.subList(0, PROOF_NUMBERS)),
                new JsonTree.Row(words.subList(PROOF_NUMBERS, count))));
    }

    /** Returns the proof as snarkjs would write it. */
    JsonTree proof() {
        return JsonPoints.proof(
                "",
                JsonPoints.g1(pair(0)),
                JsonPoints.g2InEitherOrder(JsonPoints.row(pair(2), pair(4))),
                JsonPoints.g1(pair(6)));
    }

    private JsonTree pair(int at) {
        return new JsonTree.Row(numbers.subList(at, at + 2));
    }

    private static List<JsonTree> flat(List<JsonTree> items) {
        return items.stream()
                .flatMap(item -> item instanceof JsonTree.Row(var inner) ? flat(inner).stream() : Stream.of(item))
                .limit(PROOF_NUMBERS + 1)
                .toList();
    }
}
