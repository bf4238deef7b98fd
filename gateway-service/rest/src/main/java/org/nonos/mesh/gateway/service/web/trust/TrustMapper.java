package org.nonos.mesh.gateway.service.web.trust;

import java.util.Locale;
import org.nonos.mesh.admin.trust.TrustJson;
import org.nonos.mesh.local.trust.TrustScore;

/** Builds {@link TrustJson}. */
public final class TrustMapper {

    /** Of a node that the trust layer says nothing of. */
    public static final TrustJson UNKNOWN = new TrustJson("unscored", 0, 0, false, 0);

    private TrustMapper() {}

    /** As the trust layer tells of it. */
    public static TrustJson of(TrustScore score) {
        return new TrustJson(word(score), score.getScore(), score.getTier(), score.getBanned(), score.getVouched());
    }

    static String word(TrustScore score) {
        return score.getVerdict().name().toLowerCase(Locale.ROOT);
    }
}
