package org.nonos.mesh.gateway.service.web.trust;

import java.util.Locale;
import org.nonos.mesh.local.trust.TrustScore;

/**
 * How far a node is trusted.
 *
 * @param verdict "trusted", "unscored" or "distrusted"
 */
public record TrustJson(String verdict, double score, int tier) {

    /** Of a node that the trust layer says nothing of. */
    public static final TrustJson UNKNOWN = new TrustJson("unscored", 0, 0);

    /** As the trust layer tells of it. */
    public static TrustJson of(TrustScore score) {
        return new TrustJson(word(score), score.getScore(), score.getTier());
    }

    static String word(TrustScore score) {
        return score.getVerdict().name().toLowerCase(Locale.ROOT);
    }
}
