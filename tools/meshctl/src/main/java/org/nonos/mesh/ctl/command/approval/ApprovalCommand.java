package org.nonos.mesh.ctl.command.approval;

import picocli.CommandLine.Command;

/** Groups the commands with which maintainers approve releases. */
@Command(
        name = "approval",
        mixinStandardHelpOptions = true,
        description = "Lets several maintainers approve a release, without showing which of them did.",
        subcommands = {
            ApproverKeyCommand.class,
            PolicyCommand.class,
            RequestCommand.class,
            SignCommand.class,
            RotatePolicyCommand.class,
            ShowApprovalCommand.class
        })
public final class ApprovalCommand {}
