package org.nonos.mesh.ctl.command.approval;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.approval.ApprovalRequest;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.ApproverKey;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.approval.PolicyProposal;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import org.nonos.mesh.ctl.approval.ApprovalText;
import org.nonos.mesh.ctl.approval.ReleaseCopy;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.capsule.ContentOptions;
import org.nonos.mesh.ctl.publish.Source;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "sign",
        mixinStandardHelpOptions = true,
        description =
                "Approves a request if your own copy matches it, or consents to a proposed policy. It needs no node.")
final class SignCommand implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "REQUEST", description = "Give the request or the proposal.")
    Path file = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "COPY",
            description = "Give your own copy of the release's file or folder.")
    @Nullable
    Path copy;

    @Option(names = "--key", required = true, paramLabel = "FILE", description = "Sign with this private key.")
    Path keyFile = Path.of("");

    @Option(
            names = {"-o", "--output"},
            required = true,
            paramLabel = "FILE",
            description =
                    "Write the approval to this file. For a proposal, an old member gets FILE.old, and a new member FILE.new.")
    Path output = Path.of("");

    @Mixin
    PassphraseOption passphrase = new PassphraseOption();

    @Mixin
    ContentOptions content = new ContentOptions();

    @Override
    public Integer call() {
        ApprovalFiles.Loaded loaded = ApprovalFiles.load(file);
        // Somebody who names a copy means to approve a release, and must not be handed a change of members in its
        // place.
        if (copy != null) {
            approve(loaded.request(), copy);
        } else if (loaded.kind() == Armor.REQUEST) {
            throw new CtlFailure(
                    ExitCode.USAGE,
                    "give your own copy of the release after the request, because you approve only what you have");
        } else {
            consent(loaded.proposal());
        }
        return ExitCode.OK;
    }

    private void approve(ApprovalRequest request, Path path) {
        Approvals unsigned = request.unsigned();
        ApprovalFiles.check(() -> unsigned.statement().requireTimely(System.currentTimeMillis()));
        try (Source source = content.openCopy(path, false)) {
            ReleaseCopy.of(source, unsigned).requireMatch(request, path);
        }
        ApprovalText.print(unsigned, System.out);
        ApprovalFiles.write(
                output,
                Armor.APPROVAL,
                ApprovalFiles.refusing(() -> unsigned.signedBy(key(), new SecureRandom()))
                        .encode());
        System.err.println("if all of this is right, give " + output
                + " to the publisher; its content does not identify you, but the way in which you send it may");
    }

    private void consent(PolicyProposal proposal) {
        ApprovalText.print(proposal, System.out);
        for (PolicyProposal.Consent consent : ApprovalFiles.refusing(() -> proposal.sign(key(), new SecureRandom()))) {
            Path path = Path.of(output + "." + consent.side().word());
            ApprovalFiles.write(path, Armor.CONSENT, consent.encode());
            System.err.println(
                    path + " has your consent as one of the " + consent.side().word() + " members");
        }
    }

    private ApproverKey key() {
        return ApprovalFiles.load(keyFile).as(Armor.PRIVATE_KEY, bytes -> ApproverKey.decode(bytes, passphrase::read));
    }
}
