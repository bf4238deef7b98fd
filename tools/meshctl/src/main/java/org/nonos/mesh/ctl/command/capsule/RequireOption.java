package org.nonos.mesh.ctl.command.capsule;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.capsule.AttachedProofJson;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.proof.attached.ProofName;
import org.nonos.mesh.proof.attached.ProofRequirement;
import org.nonos.mesh.protocol.wire.Decoded;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** The option {@code --require}, and what a command says about a capsule's proof. The node enforces the requirement. */
public final class RequireOption {

    @Option(
            names = "--require",
            paramLabel = "NAME",
            converter = TypedName.class,
            description = "Accept the capsule only if it has a proof for this key or program, and otherwise exit"
                    + " with status 65. Use the name that mesh proof id prints. Repeat the option to accept"
                    + " any of several names. A follow also takes approved:POLICY, which mesh approval policy prints.")
    List<String> names = new ArrayList<>();

    /** Refuses a malformed or empty name before anything else happens. */
    static final class TypedName implements CommandLine.ITypeConverter<String> {
        @Override
        public String convert(String typed) {
            if (ProofRequirement.namesPolicy(typed)) {
                return policyAmong(List.of(typed), CommandLine.TypeConversionException::new)
                        .orElseThrow()
                        .toString();
            }
            return switch (ProofName.parse(typed)) {
                case Decoded.Ok<ProofName>(ProofName name) -> name.toString();
                case Decoded.Refused<ProofName>(String _, String detail) ->
                    throw new CommandLine.TypeConversionException(detail);
            };
        }
    }

    /** Returns the option as if it had been given with these names. */
    public static RequireOption of(List<String> names) {
        RequireOption option = new RequireOption();
        option.names.addAll(names);
        return option;
    }

    public boolean isGiven() {
        return !names.isEmpty();
    }

    private static Optional<PolicyName> policyAmong(List<String> names, Function<String, RuntimeException> refusal) {
        return switch (PolicyName.among(names)) {
            case Decoded.Ok<Optional<PolicyName>>(Optional<PolicyName> policy) -> policy;
            case Decoded.Refused<Optional<PolicyName>> refused -> throw refusal.apply(refused.detail());
        };
    }

    private void refusePolicy() {
        if (names.stream().anyMatch(ProofRequirement::namesPolicy)) {
            throw new CtlFailure(ExitCode.USAGE, ProofRequirement.ONLY_FOR_FOLLOWS);
        }
    }

    /** Returns the names for a follow. */
    public List<String> names() {
        return policyAmong(names, it -> new CtlFailure(ExitCode.USAGE, it))
                .map(it -> List.of(it.toString()))
                .orElseGet(() -> List.copyOf(names));
    }

    /** Returns the call with the requirement, if there is one. */
    public <T> Call<T> on(Call<T> call) {
        refusePolicy();
        return CapsuleApi.requiring(call, names);
    }

    /** @throws CtlFailure if there is a requirement, which no target but a capsule can meet */
    public void refuseZone() {
        refusePolicy();
        if (isGiven()) {
            throw new CtlFailure(
                    ExitCode.UNPROVEN,
                    "the requirement is not met: only capsules carry proofs, and this link or name is not a capsule; ask for the capsule's id");
        }
    }

    /** Says what proves a capsule that has been fetched, and whether anybody here trusts that. */
    void report(AttachedProofJson proof, PrintStream err) {
        if (proof.name() == null) {
            err.println("warning: the capsule's proof cannot be relied on: "
                    + Objects.requireNonNullElse(proof.problem(), "this node does not have it"));
            return;
        }
        err.println("proof    " + proof.name() + " (" + proof.system() + ")");
        if (!proof.inputs().isEmpty()) {
            err.println("inputs   " + String.join(" ", proof.inputs()));
        }
        if (proof.journal() != null) {
            err.println("journal  " + proof.journal());
        }
        if (!isGiven() && !proof.trusted()) {
            err.println(
                    "note: the proof holds, but nobody here has chosen to trust this key or program, and anybody can make one; name the one that you trust with --require");
        }
    }
}
