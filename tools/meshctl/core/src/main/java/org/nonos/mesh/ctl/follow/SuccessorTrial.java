package org.nonos.mesh.ctl.follow;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.install.InstallFailure;
import org.nonos.mesh.rollout.Release;
import org.nonos.mesh.rollout.RolloutFailure;

/** Fetches and checks a newer release while the present one settles, so that a release which would be refused interrupts nothing. */
final class SuccessorTrial {
    /** A hook asks every 15 seconds, so a refused release gets another trial after about five minutes. */
    private static final int SKIPPED_AFTER_REFUSAL = 20;

    private final Installer installer;
    private final FolderRollout.Listener listener;
    private Optional<Release> tried = Optional.empty();
    private boolean passed;
    private int skipsLeft;

    SuccessorTrial(Installer installer, FolderRollout.Listener listener) {
        this.installer = installer;
        this.listener = listener;
    }

    void forget() {
        tried = Optional.empty();
    }

    /** Returns whether the release could be installed now. The node keeps its capsule, but the unpacked files are discarded. */
    boolean passes(Release next, BooleanSupplier wanted) throws InterruptedException {
        if (tried.filter(next::isSame).isPresent() && (passed || skipsLeft-- > 0)) {
            return passed;
        }
        tried = Optional.of(next);
        passed = false;
        skipsLeft = SKIPPED_AFTER_REFUSAL;

        try {
            installer.prepare(next, wanted);
            installer.discardUnless(Optional.empty());
            passed = wanted.getAsBoolean();
        } catch (CtlFailure | InstallFailure | RolloutFailure | IOException | UncheckedIOException e) {
            if ((e instanceof CtlFailure own ? FolderHost.failureOf(own, true) : e) instanceof RolloutFailure failure
                    && failure.kind() == RolloutFailure.Kind.TRANSIENT) {
                forget();
            } else {
                listener.note(
                        "the present release keeps settling, because the newer one cannot be used: " + e.getMessage());
            }
        }
        return passed;
    }
}
