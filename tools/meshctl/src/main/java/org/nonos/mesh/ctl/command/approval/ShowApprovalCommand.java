package org.nonos.mesh.ctl.command.approval;

import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.approval.ApprovalRequest;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.ApproverKey;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.approval.PolicyProposal;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import org.nonos.mesh.ctl.approval.ApprovalText;
import org.nonos.mesh.ctl.approval.ReleaseCopy;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.capsule.ContentOptions;
import org.nonos.mesh.ctl.publish.Source;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "show",
        mixinStandardHelpOptions = true,
        description = "Shows what a public key, policy, proposal, request or approval says.")
final class ShowApprovalCommand implements Callable<Integer> {

    @Parameters(index = "0", paramLabel = "FILE", description = "Give a file that mesh approval has written.")
    Path file = Path.of("");

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "COPY",
            description = "Compare this file or folder with a request, and list what differs.")
    @Nullable
    Path copy;

    @Mixin
    ContentOptions content = new ContentOptions();

    @Override
    public Integer call() {
        ApprovalFiles.Loaded loaded = ApprovalFiles.load(file);
        switch (copy == null ? loaded.kind() : Armor.REQUEST) {
            case PRIVATE_KEY, PUBLIC_KEY ->
                System.out.println("member     " + ApproverKey.fingerprint(loaded.publicKey()));
            case POLICY -> ApprovalText.print(loaded.policy(), System.out);
            case PROPOSAL -> ApprovalText.print(loaded.proposal(), System.out);
            case REQUEST -> show(loaded.request());
            case APPROVAL -> ApprovalText.print(loaded.as(Armor.APPROVAL, Approvals::decode), System.out);
            case CONSENT -> {
                PolicyProposal.Consent consent = loaded.as(Armor.CONSENT, PolicyProposal.Consent::decode);
                System.out.println("policy     " + new PolicyName(consent.policy()));
                System.out.println("side       " + consent.side().word());
            }
        }
        return ExitCode.OK;
    }

    private void show(ApprovalRequest request) {
        ApprovalText.print(request.unsigned(), System.out);
        if (copy != null) {
            try (Source source = content.openCopy(copy, false)) {
                ReleaseCopy.of(source, request.unsigned()).requireMatch(request, copy);
            }
            System.out.println(copy + " matches the request");
        }
    }
}
