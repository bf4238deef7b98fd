package org.nonos.mesh.admin.trust;

import org.nonos.mesh.admin.Call;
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
}
