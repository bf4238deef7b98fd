package org.nonos.mesh.gateway.realm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.realm.RealmKeys;

/** Makes realm keys by number. */
public final class TestKeys {

    private TestKeys() {}

    public static String file(int... numbers) {
        return IntStream.of(numbers)
                .mapToObj(it -> RealmKeys.generate(new Random(it)) + "\n")
                .collect(Collectors.joining());
    }

    public static RealmKeys keys(int... numbers) {
        return numbers.length == 0
                ? RealmKeys.NONE
                : RealmKeys.parse(file(numbers).getBytes(UTF_8)).asOptional().orElseThrow();
    }

    /** Returns a gate with the test keys of these numbers, or the gate of an open mesh if no number is given. */
    public static RealmGate gate(int... numbers) {
        return gate(new Realm("test"), numbers);
    }

    public static RealmGate gate(Realm realm, int... numbers) {
        return new RealmGate(realm, keys(numbers), new SecureRandom(), () -> 0);
    }
}
