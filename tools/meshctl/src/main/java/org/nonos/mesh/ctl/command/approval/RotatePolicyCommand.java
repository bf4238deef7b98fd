package org.nonos.mesh.ctl.command.approval;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.approval.PolicyChain;
import org.nonos.mesh.approval.PolicyProposal;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.Target;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rotate",
        mixinStandardHelpOptions = true,
        description = "Completes a change of members to which enough old and new members have consented.")
final class RotatePolicyCommand implements Callable<Integer> {

    @Parameters(
            index = "0",
            paramLabel = "PROPOSAL",
            description = "Give the file from mesh approval policy --previous.")
    Path file = Path.of("");

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "CONSENT",
            description = "Give the .old and .new files from mesh approval sign.")
    List<Path> files = List.of();

    @Option(
            names = {"-o", "--output"},
            required = true,
            paramLabel = "FILE",
            description = "Write the new policy to this file. It may replace the policy that the proposal continues.")
    Path output = Path.of("");

    @Override
    public Integer call() {
        PolicyProposal proposal = ApprovalFiles.load(file).proposal();
        List<PolicyProposal.Consent> consents =
                files.stream().map(it -> consentIn(it, proposal)).toList();
        PolicyChain chain = ApprovalFiles.refusing(() -> proposal.complete(consents));
        requireContinued(chain);
        ApprovalFiles.write(output, Armor.POLICY, chain.encode());
        System.out.println(chain.newest().name());
        System.err.println(
                "a label's servers accept the old members until you publish with approvals under this policy; the current release can be approved again for that");
        return ExitCode.OK;
    }

    private static PolicyProposal.Consent consentIn(Path file, PolicyProposal proposal) {
        PolicyProposal.Consent consent = ApprovalFiles.load(file).as(Armor.CONSENT, PolicyProposal.Consent::decode);
        if (!consent.policy().equals(proposal.next().id())) {
            throw new CtlFailure(ExitCode.UNPROVEN, file + " is a consent for another proposal; leave it out");
        }
        return consent;
    }

    /** The output may be the only copy of another policy. */
    private void requireContinued(PolicyChain chain) {
        if (Target.isStream(output)
                || !Files.isRegularFile(output)
                || output.toFile().length() == 0) {
            return;
        }
        ApprovalFiles.Loaded present = ApprovalFiles.load(output);
        if (Armor.of(present.text()).equals(Optional.of(Armor.POLICY))
                && !chain.ids().containsAll(present.policy().ids())) {
            throw new CtlFailure(
                    ExitCode.FAILED,
                    output + " holds a policy that this proposal does not continue; choose another name");
        }
    }
}
