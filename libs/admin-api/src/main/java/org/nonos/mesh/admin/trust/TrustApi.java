package org.nonos.mesh.admin.trust;

import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.PagedList;

/** The calls for trust scores and rings. */
public final class TrustApi {

    private TrustApi() {}

    /** How far the node trusts others. */
    public static PagedList<ScoreJson> scores() {
        return new PagedList<>(ScoreJson.class, "trust");
    }

    /** One score with its reasons. */
    public static Call<ExplanationJson> explain(String node) {
        return Call.get(ExplanationJson.class, "trust/{node}", node);
    }

    /** All rings that the node accepts. */
    public static Call<Page<RingJson>> rings() {
        return Call.page(RingJson.class, "rings");
    }

    /** Reports that a node has misbehaved, which lowers its trust on this node only. */
    public static Call<ExplanationJson> report(String node, String reason) {
        return Call.post(ExplanationJson.class, "trust/{node}/reports", node).json(new NewPeerReportJson(reason));
    }

    /** Takes back all reports of a node. */
    public static Call<NoContent> withdrawReports(String node) {
        return Call.delete("trust/{node}/reports", node);
    }
}
