package org.nonos.mesh.ctl.option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.approval.Approvals;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import picocli.CommandLine.Option;

/** Gives the maintainers' approvals to a command that moves a label. */
public final class ApprovalOption {

    @Option(
            names = "--approval",
            paramLabel = "FILE",
            description =
                    "Move the label with this file from mesh approval sign. Repeat the option for each maintainer.")
    List<Path> files = new ArrayList<>();

    private Optional<Approvals> merged = Optional.empty();

    public boolean isGiven() {
        return !files.isEmpty();
    }

    /** Reads, verifies and combines the files at its first call. */
    public Optional<Approvals> merged() {
        if (isGiven() && merged.isEmpty()) {
            List<Approvals> all = files.stream()
                    .map(it -> ApprovalFiles.load(it).as(Armor.APPROVAL, Approvals::decode))
                    .toList();
            merged = Optional.of(ApprovalFiles.refusing(() -> Approvals.merge(all)));
        }
        return merged;
    }

    /** Returns null unless the option was given. */
    public @Nullable List<String> texts() {
        return merged().map(it -> List.of(it.text())).orElse(null);
    }
}
