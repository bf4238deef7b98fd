package org.nonos.mesh.trust.service;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.ToDoubleFunction;
import org.nonos.mesh.trust.fee.Earned;
import org.nonos.mesh.trust.fee.FeeStatement;

/** The meters of the accounts, in units. None names a peer. */
final class FeeMetrics {

    private volatile FeeStatement statement = FeeStatement.NONE;

    FeeMetrics(MeterRegistry registry) {
        gauge(registry, "balance", "What all peers owe, less what they are owed", FeeStatement::balance);
        gauge(registry, "purse", "What ordinary circuits may still spend", FeeStatement::purse);
        gauge(
                registry,
                "lowest.fare",
                "From which this node gives priority",
                it -> it.stance().lowestFare());
        earned(registry, "relaying", Earned::relaying);
        earned(registry, "seeding", Earned::seeding);
        earned(registry, "proofs", Earned::proofs);
        counter(
                registry,
                "spent",
                "Units spent",
                "for",
                "circuits",
                it -> it.total().spentOnCircuits());
        counter(
                registry,
                "spent",
                "Units spent",
                "for",
                "proofs",
                it -> it.total().spentOnProofs());
        counter(
                registry,
                "rings",
                "Rings of clearing",
                "part",
                "closed",
                it -> it.rings().closed());
        counter(
                registry,
                "rings",
                "Rings of clearing",
                "part",
                "passed",
                it -> it.rings().passed());
    }

    void changed(FeeStatement newest) {
        statement = newest;
    }

    private void gauge(MeterRegistry registry, String name, String description, ToDoubleFunction<FeeStatement> value) {
        Gauge.builder("mesh.fees." + name, this, it -> value.applyAsDouble(it.statement))
                .description(description)
                .register(registry);
    }

    /** No counter: what is passed on may be counted before what came for it. */
    private void earned(MeterRegistry registry, String source, ToDoubleFunction<Earned> value) {
        Gauge.builder("mesh.fees.earned", this, it -> value.applyAsDouble(it.statement.total()))
                .description("Units ever earned")
                .tag("for", source)
                .register(registry);
    }

    private void counter(
            MeterRegistry registry,
            String name,
            String description,
            String tag,
            String kind,
            ToDoubleFunction<FeeStatement> value) {
        FunctionCounter.builder("mesh.fees." + name, this, it -> value.applyAsDouble(it.statement))
                .description(description)
                .tag(tag, kind)
                .register(registry);
    }
}
