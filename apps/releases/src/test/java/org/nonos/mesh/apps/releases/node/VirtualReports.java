package org.nonos.mesh.apps.releases.node;

import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;

/** Gives a virtual node the sender and the reader of reports. */
public final class VirtualReports {
    private VirtualReports() {}

    public static ReportService reportsOf(VirtualNode node) {
        return node.application(
                ReportService.class,
                (network, limits) ->
                        ReportService.open(node.context, network, node.roles, node.storage, limits.metered()),
                reports -> reports.sender().tick());
    }
}
