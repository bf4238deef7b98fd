package org.nonos.mesh.proof.attached;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.bn254.Bn254;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Decoded;
import org.nonos.mesh.protocol.wire.Hashes;

/** Derives a proof's public inputs from the content's hash, so that the proof holds for no other content. */
sealed interface Binding {

    int CIRCUIT_CODE = 1;
    int NO_OFFSET = 0xffff;

    ProofName nameUnder(CircuitKey key);

    Decoded<List<BigInteger>> inputs(CircuitKey key, Bytes32 contentHash);

    void write(ByteWriter out);

    /** Reads a binding, which extends to the end of the reader. */
    static Decoded<Binding> read(ByteReader in) {
        int code = in.u8();
        if (code == CIRCUIT_CODE) {
            HashInputs positions = new HashInputs(in.u8(), in.u8());
            List<BigInteger> others = words(in, in.remaining() / Bytes32.LENGTH).stream()
                    .map(word -> new BigInteger(1, word.toArray()))
                    .toList();
            return in.finish(() -> new ByInputs(positions, others));
        }
        return Stream.of(Zkvm.values())
                .filter(zkvm -> zkvm.code() == code)
                .findFirst()
                .map(zkvm -> readProgram(zkvm, in))
                .orElseGet(() -> Decoded.refused("bad-binding", "the kind of binding is unknown"));
    }

    private static Decoded<Binding> readProgram(Zkvm zkvm, ByteReader in) {
        int prefix = (int) in.u32();
        Bytes32 program = in.bytes32();
        List<Bytes32> parameters = words(in, in.u8());
        int offset = in.u16();
        PublicBytes journal = PublicBytes.of(
                in.bytes(offset == NO_OFFSET ? 0 : Math.min(in.remaining(), AttachedProof.MAX_JOURNAL_BYTES)));
        OptionalInt place = offset == NO_OFFSET ? OptionalInt.empty() : OptionalInt.of(offset);
        return in.finish(
                () -> new ByJournal(new ProofName.OfProgram(zkvm, program, place), prefix, parameters, journal));
    }

    private static List<Bytes32> words(ByteReader in, int count) {
        return IntStream.range(0, count).mapToObj(i -> in.bytes32()).toList();
    }

    /** Two inputs of a circuit are the halves of the hash, and the other inputs are stored. */
    record ByInputs(HashInputs positions, List<BigInteger> others) implements Binding {

        @Override
        public ProofName nameUnder(CircuitKey key) {
            return new ProofName.OfCircuit(key.id(), positions);
        }

        @Override
        public Decoded<List<BigInteger>> inputs(CircuitKey key, Bytes32 contentHash) {
            return positions.fitting(key).then(fits -> {
                if (others.size() + 2 != key.inputCount()) {
                    return Decoded.refused("bad-inputs", "the key takes another number of inputs");
                }
                List<BigInteger> halves = HashInputs.halves(contentHash);
                List<BigInteger> inputs = new ArrayList<>(others);
                new TreeMap<>(Map.of(positions.first(), halves.get(0), positions.second(), halves.get(1)))
                        .forEach(inputs::add);
                return Decoded.ok(inputs);
            });
        }

        @Override
        public void write(ByteWriter out) {
            out.u8(CIRCUIT_CODE).u8(positions.first()).u8(positions.second());
            others.forEach(input -> out.bytes(Bn254.bytes(input)));
        }
    }

    /** A program's journal either is the content, and then is not stored, or contains the hash at the name's offset. */
    record ByJournal(ProofName.OfProgram name, int prefix, List<Bytes32> parameters, PublicBytes journal)
            implements Binding {

        @Override
        public ProofName nameUnder(CircuitKey key) {
            return name;
        }

        @Override
        public Decoded<List<BigInteger>> inputs(CircuitKey key, Bytes32 contentHash) {
            if (key.curve() != Curve.BN254 || !name.zkvm().takesParameters(parameters.size())) {
                return Decoded.refused(
                        "bad-binding",
                        "the curve or the parameters do not fit " + name.zkvm().title());
            }
            return journalHash(contentHash)
                    .then(hash -> Decoded.ok(name.zkvm().inputs(name.program(), hash, parameters)));
        }

        private Decoded<Bytes32> journalHash(Bytes32 contentHash) {
            if (name.hashOffset().isEmpty()) {
                return Decoded.ok(contentHash);
            }
            int offset = name.hashOffset().getAsInt();
            return journal.hex().startsWith(contentHash.hex(), 2 * offset)
                    ? Decoded.ok(Hashes.sha256(journal.toArray()))
                    : Decoded.refused(
                            AttachedProof.OTHER_CONTENT,
                            "the journal does not hold the content's SHA-256 at offset " + offset
                                    + ". Check the file and the offset");
        }

        @Override
        public void write(ByteWriter out) {
            out.u8(name.zkvm().code())
                    .u32(Integer.toUnsignedLong(prefix))
                    .bytes32(name.program())
                    .u8(parameters.size());
            parameters.forEach(out::bytes32);
            out.u16(name.hashOffset().orElse(NO_OFFSET)).bytes(journal.toArray());
        }
    }
}
