package org.nonos.mesh.ctl.command.approval;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.approval.PolicyChain;
import org.nonos.mesh.approval.PolicyProposal;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import org.nonos.mesh.ctl.approval.ApprovalText;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.text.Plurals;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "policy",
        mixinStandardHelpOptions = true,
        description = "Makes a policy from the maintainers' public keys, and prints the name that servers require.")
final class PolicyCommand implements Callable<Integer> {

    @Parameters(arity = "1..*", paramLabel = "KEY", description = "Give the .pub file of each member.")
    List<Path> files = List.of();

    @Option(
            names = "--threshold",
            required = true,
            paramLabel = "N",
            description = "This many members must approve each release.")
    int threshold;

    @Option(
            names = "--previous",
            paramLabel = "POLICY",
            description =
                    "Propose to replace this policy. The members sign the proposal, and mesh approval rotate completes it.")
    @Nullable
    Path previous;

    @Option(
            names = {"-o", "--output"},
            required = true,
            paramLabel = "FILE",
            description = "Write the policy or the proposal to this file.")
    Path output = Path.of("");

    @Override
    public Integer call() {
        List<PublicBytes> keys = keys();
        if (previous == null) {
            create(ApprovalFiles.refusing(() -> PolicyChain.create(threshold, keys)));
        } else {
            PolicyChain chain = ApprovalFiles.load(previous).policy();
            PolicyProposal proposal = ApprovalFiles.refusing(() -> PolicyProposal.of(chain, threshold, keys));
            ApprovalFiles.write(output, Armor.PROPOSAL, proposal.encode());
            ApprovalText.print(proposal, System.out);
            System.err.println(
                    "have " + chain.newest().threshold() + " old and " + Plurals.count(threshold, "new member")
                            + " run mesh approval sign " + output + ", and then run mesh approval rotate");
        }
        if (threshold == keys.size()) {
            System.err.println(
                    "warning: every member must approve, so nobody is anonymous, and one lost key ends all releases");
        }
        return ExitCode.OK;
    }

    /** Whoever forgets --previous would replace her policy with one that no server accepts. */
    private void create(PolicyChain chain) {
        if (Files.isRegularFile(output)
                && output.toFile().length() > 0
                && !ApprovalFiles.load(output).policy().equals(chain)) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    output + " holds another policy; change its members with --previous " + output
                            + " -o proposal, or choose another name");
        }
        ApprovalFiles.write(output, Armor.POLICY, chain.encode());
        System.out.println(chain.newest().name());
    }

    private List<PublicBytes> keys() {
        Map<PublicBytes, Path> keys = new HashMap<>();
        for (Path file : files) {
            Path twin = keys.put(ApprovalFiles.load(file).publicKey(), file);
            if (twin != null) {
                throw new CtlFailure(
                        ExitCode.USAGE, twin + " and " + file + " hold the same key; give each member once");
            }
        }
        return List.copyOf(keys.keySet());
    }
}
