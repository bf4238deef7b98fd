package org.nonos.mesh.state.holding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.state.api.Reply;
import org.nonos.mesh.state.api.Reply.Why;
import org.nonos.mesh.state.api.Running;
import org.nonos.mesh.state.api.StateEffect;
import org.nonos.mesh.state.api.StateEffect.Answer;
import org.nonos.mesh.state.api.StateEffect.Notify;
import org.nonos.mesh.state.api.StateEffect.Persist;
import org.nonos.mesh.state.api.StateInput;
import org.nonos.mesh.state.catalogue.RunningTable;

/** What the local runtime reports of the capsules that it runs. */
public final class RunningReports {

    private final RunningTable table;

    public RunningReports(RunningTable table) {
        this.table = table;
    }

    public void report(StateInput.ReportRunning report, Effects<StateEffect> out) {
        List<Write> writes = new ArrayList<>();
        if (!table.add(report.capsule(), writes)) {
            out.add(new Answer<>(
                    report.ask(),
                    Reply.refused(
                            Why.TOO_MANY,
                            "The table of running capsules is full. Stop a capsule, or remove a report.")));
            return;
        }
        out.add(new Persist(writes));
        out.add(new Answer<>(report.ask(), Reply.given(report.capsule())));
        out.add(new Notify(
                "capsule-running",
                Map.of("capsuleId", report.capsule().capsuleId().hex())));
    }

    public void remove(StateInput.RemoveRunning remove, Effects<StateEffect> out) {
        List<Write> writes = new ArrayList<>();
        Running stopped = table.remove(remove.capsuleId(), writes);
        if (stopped == null) {
            out.add(new Answer<>(
                    remove.ask(), Reply.refused(Why.NOT_FOUND, "This capsule is not reported as running.")));
            return;
        }
        out.add(new Persist(writes));
        out.add(new Answer<>(remove.ask(), Reply.given(stopped)));
        out.add(new Notify(
                "capsule-stopped", Map.of("capsuleId", stopped.capsuleId().hex())));
    }
}
