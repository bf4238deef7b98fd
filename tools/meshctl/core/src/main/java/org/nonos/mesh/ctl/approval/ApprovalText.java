package org.nonos.mesh.ctl.approval;

import java.io.PrintStream;
import java.util.List;
import org.nonos.mesh.admin.rollout.ApprovalJson;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.ApproverKey;
import org.nonos.mesh.approval.Policy;
import org.nonos.mesh.approval.PolicyChain;
import org.nonos.mesh.approval.PolicyName;
import org.nonos.mesh.approval.PolicyProposal;
import org.nonos.mesh.approval.ReleaseContent;
import org.nonos.mesh.approval.ReleaseStatement;
import org.nonos.mesh.ctl.view.PeerText;
import org.nonos.mesh.ctl.view.Sizes;
import org.nonos.mesh.proof.PublicBytes;
import org.nonos.mesh.protocol.text.Plurals;

/** Shows people what they are asked to sign. */
public final class ApprovalText {

    private ApprovalText() {}

    public static void print(Approvals approvals, PrintStream out) {
        ReleaseStatement statement = approvals.statement();
        ReleaseContent content = statement.content();
        out.println("name       " + content.name());
        out.println("version    " + content.version());
        out.println("content    " + Sizes.bytes(content.length()) + " with the root "
                + content.shardRoot().hex());
        out.println("label      " + statement.label().text());
        out.println("zone       zone:" + statement.zone().hex());
        out.println("requested  " + ReleaseStatement.date(statement.requestedAtMillis()));
        out.println("expires    " + ReleaseStatement.date(statement.expiresAtMillis()));
        out.println("policy     " + summary(approvals.chain().newest()));
    }

    public static void print(PolicyChain chain, PrintStream out) {
        out.println("policy     " + summary(chain.newest()));
        chain.ids().reversed().stream().skip(1).forEach(it -> out.println("succeeds   " + new PolicyName(it)));
        chain.newest().members().forEach(it -> out.println("member     " + ApproverKey.fingerprint(it)));
    }

    public static void print(PolicyProposal proposal, PrintStream out) {
        List<PublicBytes> before = proposal.chain().newest().members();
        List<PublicBytes> after = proposal.next().members();
        out.println("old        " + summary(proposal.chain().newest()));
        out.println("new        " + summary(proposal.next()));
        before.forEach(
                it -> out.println((after.contains(it) ? "stays      " : "leaves     ") + ApproverKey.fingerprint(it)));
        after.stream()
                .filter(it -> !before.contains(it))
                .forEach(it -> out.println("joins      " + ApproverKey.fingerprint(it)));
    }

    private static String summary(Policy policy) {
        return policy.name() + " (" + policy.threshold() + " of "
                + policy.members().size() + ")";
    }

    public static String summary(ApprovalJson approval) {
        return approval.threshold() + " of " + Plurals.count(approval.members(), "member")
                + Plurals.form(approval.threshold(), " has", " have") + " approved version "
                + PeerText.plain(approval.version()) + " until " + ReleaseStatement.date(approval.expiresAtMillis())
                + "; followers check that with --require " + approval.policy();
    }
}
