package org.nonos.mesh.simulator.mesh;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.nonos.mesh.protocol.trust.TrustLevel;
import org.nonos.mesh.trust.TrustScore;

/** To whom the trust of honest nodes goes: their scores, added up by the program that the scored node runs. */
final class TrustShares {

    private final Map<Conduct, Double> scores = new EnumMap<>(Conduct.class);
    private int trustedHostile;
    private int distrustedHostile;

    /** One honest node's score of another node. */
    void add(Conduct conduct, TrustScore given) {
        scores.merge(conduct, given.score(), Double::sum);
        if (conduct != Conduct.HONEST) {
            trustedHostile += given.verdict() == TrustLevel.TRUSTED ? 1 : 0;
            distrustedHostile += given.verdict() == TrustLevel.DISTRUSTED ? 1 : 0;
        }
    }

    /** None without hostile nodes. */
    List<String> rows() {
        List<Conduct> hostile =
                scores.keySet().stream().filter(it -> it != Conduct.HONEST).toList();
        if (hostile.isEmpty()) {
            return List.of();
        }
        List<String> rows = new ArrayList<>();
        rows.add(RunResult.row("hostile nodes' share of all trust", "%.2f %%", percent(hostile)));
        hostile.forEach(it -> rows.add(
                RunResult.row("of that, " + it.name().toLowerCase(Locale.ROOT), "%.2f %%", percent(List.of(it)))));
        rows.add(RunResult.row(
                "an honest node trusts a hostile one; distrusts one", "%d; %d", trustedHostile, distrustedHostile));
        return List.copyOf(rows);
    }

    double percent(Collection<Conduct> part) {
        double all = sum(scores.keySet());
        return all == 0 ? 0 : 100 * sum(part) / all;
    }

    private double sum(Collection<Conduct> conducts) {
        return conducts.stream().mapToDouble(it -> scores.getOrDefault(it, 0.0)).sum();
    }
}
