package org.nonos.mesh.ctl.view;

import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.ceremony.CeremonyApi;
import org.nonos.mesh.admin.ceremony.CeremonyJson;
import org.nonos.mesh.admin.ceremony.CeremonyJson.State;
import org.nonos.mesh.admin.ceremony.WorkJson;
import org.nonos.mesh.ctl.client.LayerUnavailable;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.client.Polling;

/** Watches a ceremony until it is over: says what happens next whenever that changes, and draws what is computed. */
public final class CeremonyProgress {

    private static final long POLL_MILLIS = 300;
    private static final Set<State> OVER = Set.of(State.ACCEPTED, State.COMPLETE, State.FAILED);

    private CeremonyProgress() {}

    /**
     * @param terminal whether a bar may be redrawn in place
     * @param quiet whether to say nothing until the end
     * @return the ceremony when it is accepted, complete with everything verified, or failed
     */
    public static Answer<CeremonyJson> follow(
            NodeClient client, String ceremonyId, PrintStream out, boolean terminal, boolean quiet) {
        String said = "";
        ProgressBar bar = new ProgressBar(out, terminal, "computing ");
        Polling polling = Polling.every(POLL_MILLIS);
        while (true) {
            // A busy layer is late; the ceremony goes on meanwhile.
            Answer<CeremonyJson> answer = polling.repeat(
                    ChronoUnit.FOREVER.getDuration(),
                    LayerUnavailable.class::isInstance,
                    () -> client.exchange(CeremonyApi.show(ceremonyId)));
            CeremonyJson ceremony = answer.value();
            String next = ceremony.next();
            if (!quiet && !next.equals(said)) {
                out.println((terminal ? "\r\033[K" : "") + next);
                out.flush();
                said = next;
            }
            if (OVER.contains(ceremony.knownState())) {
                return answer;
            }
            WorkJson work = ceremony.work();
            if (work != null) {
                long done = work.done();
                long total = Math.max(1, work.total());
                bar.update(done, total, work.stage() + ", " + 100 * done / total + " %");
            }
            polling.pause();
        }
    }
}
