package org.nonos.mesh.fuzz;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** All targets. A decoder that is in none of them fails {@code EveryDecoderTest}. */
public final class Targets {

    /** Making the seeds of some takes many seconds under Jazzer, so those come last. */
    private static final List<Supplier<List<Target<?>>>> FAMILIES = List.of(
            AddressTargets::all,
            DiscoveryTargets::all,
            RecordTargets::all,
            OnionTargets::all,
            LayerTargets::all,
            GatewayTargets::all,
            ProofTargets::all,
            CeremonyTargets::all,
            Groth16Targets::all,
            SnarkjsTargets::all,
            SnarkjsTargets::saved,
            ArkworksTargets::all);

    private static final Map<Supplier<List<Target<?>>>, List<Target<?>>> MADE = new ConcurrentHashMap<>();

    private Targets() {}

    private static Stream<Target<?>> asNeeded() {
        return FAMILIES.stream().flatMap(family -> MADE.computeIfAbsent(family, Supplier::get).stream());
    }

    public static List<Target<?>> all() {
        return asNeeded().toList();
    }

    public static Target<?> named(String name) {
        return asNeeded()
                .filter(target -> target.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no fuzz target " + name + "."));
    }
}
