package org.nonos.mesh.ctl.follow;

import org.nonos.mesh.zone.rollout.RolloutDriver;
import org.nonos.mesh.zone.rollout.RolloutInput;
import org.nonos.mesh.zone.rollout.RolloutStatus;

/** Chooses the steps of a {@link FolderHost}. The methods have the meaning that they have in {@link RolloutDriver}. */
interface FolderDriver {
    RolloutStatus status();

    void report(RolloutInput input);

    long advance();

    /** A shared folder follows no label, so its command drives it. */
    record Local(RolloutDriver driver) implements FolderDriver {
        @Override
        public RolloutStatus status() {
            return driver.status();
        }

        @Override
        public void report(RolloutInput input) {
            driver.report(input);
        }

        @Override
        public long advance() {
            return driver.advance();
        }
    }
}
