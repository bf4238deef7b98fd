package org.nonos.mesh.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.nonos.mesh.gateway.realm.RealmGate;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.protocol.link.About;
import org.nonos.mesh.protocol.realm.BeaconSeal;
import org.nonos.mesh.protocol.realm.KeyReport;
import org.nonos.mesh.protocol.realm.RealmKeys;
import org.nonos.mesh.protocol.realm.RosterMessage;

/** These targets cover the formats of a closed mesh. */
final class RealmTargets {

    private RealmTargets() {}

    static List<Target<?>> all() {
        Random random = new Random(1);
        byte[] file = ("# fleet\r\n" + RealmKeys.generate(random) + "\r\n").getBytes(UTF_8);
        RealmKeys keys = RealmKeys.parse(file).asOptional().orElseThrow();
        BeaconSeal seal = new BeaconSeal(new Realm("fuzz"));
        byte[] sealed = seal.seal(keys.all().getFirst(), new byte[40], random);
        KeyReport report = KeyReport.sign(new IdentityKey(new byte[32]), 1, keys);
        return List.of(
                Target.of("realm-key-file", 1_024, RealmKeys::parse, "RealmKeys.parse")
                        .within(Bound.HANDSHAKE)
                        .seededWith(file),
                Target.of(
                                "sealed-beacon",
                                1_200,
                                new RealmGate(new Realm("fuzz"), keys, random, () -> 0)::admit,
                                "BeaconSeal.open",
                                "RealmGate.admit")
                        .holding(Oracle.nothingBut(List.of(sealed)))
                        .within(Bound.HANDSHAKE)
                        .seededWith(sealed),
                Target.of(
                                "roster-message",
                                RosterMessage.MAX_BYTES + 8,
                                RosterMessage::decode,
                                "RosterMessage.decode",
                                "KeyReport.decode")
                        .holding(Oracle.canonical(RosterMessage::encode))
                        .seededWith(
                                new RosterMessage.Summary(Collections.nCopies(RosterMessage.SLICES, 7L)).encode(),
                                new RosterMessage.Reports(List.of(report, report)).encode()),
                Target.of("about", 64, About::decode, "About.decode").seededWith(new About(60, "0.7.0").encode()));
    }
}
