package org.nonos.mesh.proof.receipt;

import java.util.List;
import org.nonos.mesh.proof.ProofSystemId;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.proof.chaumpedersen.ChaumPedersen;
import org.nonos.mesh.proof.groth16.Groth16;
import org.nonos.mesh.proof.groth16.MemberInputs;
import org.nonos.mesh.proof.triptych.Triptych;

/**
 * What a valid receipt shows and what it does not, in sentences for people. {@code docs/spec/proofs.md} and the pages of
 * the proof systems have the long form.
 */
public record Meaning(List<String> proves, List<String> doesNotProve) {

    /** Says what a {@link HostRun} does not show, whichever system has proved its receipt. */
    public static final String OF_HOST_RUN =
            "That the node saw the run, which its host has reported. Evidence that the receipt names must be checked separately.";

    private static final String ATTESTED =
            "attested this capsule's id, the kind, the cycles and the realm, exactly as they are shown here";
    private static final String ONE_SLOT =
            "Each maker has a limited number of slots in a cycle, and this statement uses one. A"
                    + " second, different statement in the same slot would reveal its maker.";
    private static final String NO_EXECUTION =
            "That the capsule's code ran, ran correctly, or that bytes were relayed or seeded. The"
                    + " receipt is only its maker's claim.";
    private static final String NOT_WHO =
            "Who it was, or whether receipts of different slots and cycles come from one maker.";
    private static final String NOT_PEOPLE = "That different keys belong to different people.";

    public Meaning {
        proves = List.copyOf(proves);
        doesNotProve = List.copyOf(doesNotProve);
    }

    /** Of one whose system this software does not know nothing is shown. */
    public static Meaning of(ProofSystemId system, PublicBytes publicInputs) {
        if (system.equals(ChaumPedersen.ID)) {
            return new Meaning(
                    List.of(
                            "The holder of a secret key, which the named node has signed as its own, " + ATTESTED + ".",
                            "The proof could not be made without that secret, and tells nothing about it."),
                    List.of(NO_EXECUTION, "That the node has this one key only, or that its clock was right."));
        }
        if (system.equals(Triptych.ID)) {
            return new Meaning(
                    List.of(
                            "One of the operators whose proof keys form the named ring " + ATTESTED
                                    + "; every node that accepted this receipt has decided for itself to accept that ring.",
                            ONE_SLOT),
                    List.of(NO_EXECUTION, NOT_WHO, NOT_PEOPLE));
        }
        if (system.equals(Groth16.ID)) {
            return new Meaning(
                    List.of(
                            "One of the members of the named tree " + ATTESTED
                                    + "; every node that accepted this receipt has decided for itself to accept the ring from"
                                    + " which the tree was built.",
                            ONE_SLOT,
                            "All of this holds under key " + keyOf(publicInputs)
                                    + ", which every node that stored this receipt accepts because of who contributed to its ceremony."),
                    List.of(
                            NO_EXECUTION,
                            NOT_WHO,
                            NOT_PEOPLE,
                            "Anything at all, unless at least one contributor to the key's ceremony was honest."));
        }
        return new Meaning(List.of(), List.of("Anything at all, because this node does not know the proof system."));
    }

    private static String keyOf(PublicBytes publicInputs) {
        return MemberInputs.decode(publicInputs)
                .asOptional()
                .map(inputs -> inputs.keyId().hex())
                .orElse("(whose id is malformed)");
    }
}
