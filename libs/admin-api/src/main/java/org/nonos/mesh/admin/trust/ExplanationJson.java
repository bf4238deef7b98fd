package org.nonos.mesh.admin.trust;

import java.util.List;

/**
 * A trust score with its reasons.
 *
 * @param verdict as in {@link TrustJson}
 * @param issuers how many
 */
public record ExplanationJson(
        String onionAddress,
        String verdict,
        double score,
        int tier,
        boolean banned,
        List<ClassJson> classes,
        List<String> reasons,
        int issuers) {}
