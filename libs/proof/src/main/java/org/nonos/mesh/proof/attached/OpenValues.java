package org.nonos.mesh.proof.attached;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.text.Plurals;

/** Tells a user which parts of a statement a name leaves to the prover, and how she can fix them. */
public final class OpenValues {

    private OpenValues() {}

    /** Returns the positions of the key's public inputs that the name does not determine. */
    public static List<Integer> inputs(ProofName name, CircuitKey key) {
        return IntStream.range(0, key.inputCount())
                .filter(i -> !name.fixes(i))
                .boxed()
                .toList();
    }

    /** Returns a warning without its full stop, or empty if the name determines all inputs of a circuit's key. */
    public static Optional<String> warning(ProofName name, CircuitKey key) {
        List<Integer> open = inputs(name, key);
        return open.stream()
                .findFirst()
                .map(first ->
                        "this name accepts any value in the public " + Plurals.form(open.size(), "input", "inputs")
                                + open.stream().map(String::valueOf).collect(Collectors.joining(", ", " ", "."))
                                + " If an input holds a verdict or names a group, fix it by appending its value to the name, as in +"
                                + first + "=VALUE");
    }

    /** Returns the warning for the name of a circuit's or a program's proof. */
    public static Optional<String> warning(AttachedProof proof) {
        if (proof.name() instanceof ProofName.OfCircuit name) {
            return warning(name, proof.equation().key());
        }
        return IntStream.range(0, proof.journal().length)
                .filter(i -> !proof.name().fixes(i))
                .boxed()
                .findFirst()
                .map(first -> "this name accepts any bytes in the journal beside the hash."
                        + " If they hold a verdict or name a group, fix them by appending them to the name, as in +"
                        + first + "=HEX");
    }
}
