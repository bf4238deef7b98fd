package org.nonos.mesh.apps.releases.report;

import org.nonos.mesh.rollout.report.ReportKey;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneLink;

/** A label on which followers report, with the link that opens its zone. */
public record ReportedLabel(ZoneLink link, Label label) {
    public ReportKey key() {
        return new ReportKey(link.address(), label);
    }

    public ZoneId zone() {
        return link.address().id();
    }

    boolean isSame(ReportedLabel other) {
        return link.address().equals(other.link.address()) && label.equals(other.label);
    }
}
