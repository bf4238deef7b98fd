package org.nonos.mesh.apps.releases.service.follow;

import java.util.List;
import java.util.Optional;
import org.nonos.mesh.apps.releases.follow.FolderTable;
import org.nonos.mesh.apps.releases.follow.FollowTable;
import org.nonos.mesh.apps.releases.follow.ZoneLabels;
import org.nonos.mesh.apps.releases.node.ReportService;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;

/** Wires the list of follows and its findings as {@link FollowConfiguration} does, for a test in another package. */
public final class FollowListAccess {

    public final FollowList list;
    private final FollowFindings source;

    public FollowListAccess(ZoneContext context, ReportService reports, FollowTable table, FolderTable writers) {
        list = new FollowList(table, writers, _ -> Optional.empty(), new ZoneLabels(reports)::zoneOf);
        source = new FollowFindings(list::all, context.wallClock());
    }

    /** Returns the codes of the findings that stand now. */
    public List<String> findings() {
        Findings findings = new Findings();
        source.refresh(findings);
        return findings.standing().stream().map(Finding::code).toList();
    }
}
