package org.nonos.mesh.ctl.option;

import java.io.PrintStream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.capsule.TransferJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.protocol.fee.Fares;
import picocli.CommandLine.Option;

/** What the circuits of a fetch are to pay. */
public final class FareOptions {

    @Option(
            names = "--fare",
            paramLabel = "N",
            description = "The priority class on busy connections. Fares 1, 2 and 3 pay each relaying node 1, 4"
                    + " and 16 units per cell, and fare 0 is free (default: this node's usual fare). See mesh market.")
    @Nullable
    public Integer fare;

    @Option(
            names = "--at-most",
            paramLabel = "UNITS",
            converter = TypedUnits.class,
            description = "Spend at most this many units, such as 2,000,000 or 2M, and then continue without priority.")
    @Nullable
    public Long atMost;

    /** Refuses what is no fare, and warns of one that stands out. */
    public void check(PrintStream err) {
        if (fare != null && (fare < 0 || fare > Fares.HIGHEST)) {
            throw new CtlFailure(ExitCode.USAGE, "--fare must be 0 (free) to " + Fares.HIGHEST + ", not " + fare);
        }
        if (fare != null && fare > 1) {
            err.println(
                    "warning: few others pay fare " + fare + ", so relays can tell these circuits from ordinary ones");
        }
    }

    /** That a fetch was free is no news to somebody who has not asked for a fare. */
    public void tell(PrintStream out, TransferJson transfer) {
        String paid = transfer.fare();
        if (!paid.isEmpty() && (fare != null || atMost != null || transfer.paidFare() > 0)) {
            out.println("circuits: " + paid);
        }
    }
}
