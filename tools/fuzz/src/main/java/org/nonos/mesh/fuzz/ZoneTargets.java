package org.nonos.mesh.fuzz;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.nonos.mesh.protocol.discovery.Contact;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.layer.Realm;
import org.nonos.mesh.rollout.follow.FollowDelay;
import org.nonos.mesh.rollout.follow.LabelName;
import org.nonos.mesh.zone.HeadSettings;
import org.nonos.mesh.zone.Label;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.WorkingKey;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneId;
import org.nonos.mesh.zone.ZoneLink;
import org.nonos.mesh.zone.ZoneVersion;

/** Links, names, keys and heads of zones. */
final class ZoneTargets {

    /** Key generation and two hybrid signatures in the JDK, whose ML-DSA allocates its matrices each time. */
    static final Bound HYBRID = new Bound(8 << 20, 32);
    /** A text is copied by each step that cleans it, and may have several links with invitations. */
    private static final Bound PASTED = new Bound(64 * 1_024, 256);

    private static final RootKey ROOT = RootKey.generate(new Random(1));
    private static final ZoneAddress ADDRESS = ROOT.address();

    static final Contact CONTACT = new Contact(
            Samples.OTHER,
            1,
            Optional.of(Samples.hash(2)),
            List.of(
                    new Endpoint("a.example", 1),
                    new Endpoint("192.0.2.1", 2),
                    new OverlayEndpoint(OverlayEndpoint.Network.TOR, Samples.hash(3), 3).endpoint()));

    private ZoneTargets() {}

    static List<Target<?>> all() {
        return Stream.of(texts(), records(), List.<Target<?>>of(ZoneFilesTarget.target()))
                .flatMap(List::stream)
                .toList();
    }

    private static List<Target<?>> texts() {
        ZoneLink link = new ZoneLink(
                ADDRESS, "may/größe 1.jpg", new ZoneVersion(2, 7), List.of(Samples.OTHER), Optional.empty());
        String invited = link.secretText() + ":invite="
                + DiscoveryTargets.sampleInvitation().substring(Invitation.PREFIX.length());
        return List.of(
                Target.<ZoneLink>of(
                                "zone-link",
                                2_048,
                                bytes -> ZoneLink.parse(Samples.text(bytes)),
                                "ZoneLink.parse",
                                "PastedLink.find",
                                "ZoneAddress.parse",
                                "LinkSyntax.parse",
                                "ContactText.read")
                        .holding(Oracle.settles(it -> Samples.text(it.secretText())))
                        .within(PASTED)
                        .seededWith(
                                Samples.text(invited),
                                Samples.text(invited.replace("//", "?").replaceAll(":(?=\\w+=)", "&")),
                                Samples.text(link.plus(List.of(CONTACT)).secretText()),
                                Samples.text(ZoneLink.to(ADDRESS)
                                                .plus(List.of(CONTACT))
                                                .secretText() + "/a"),
                                Samples.text(ADDRESS.secretText() + "/a (1).txt"),
                                Samples.text("See <" + link.secretText().replaceAll(".{50}", "$0\r\n> ") + ">.")),
                Target.<Contact>of("zone-contact", 256, Contact::decode, "Contact.decode", "Endpoint.read")
                        .holding(Oracle.canonical(Contact::encode))
                        .within(PASTED)
                        .seededWith(CONTACT.encode()),
                Target.<LabelName>of(
                                "label-name", 256, bytes -> LabelName.parse(Samples.text(bytes)), "LabelName.parse")
                        .within(PASTED)
                        .seededWith(Samples.text("stable.shop")),
                Target.<FollowDelay>of(
                                "follow-delay",
                                256,
                                bytes -> FollowDelay.parse(Samples.text(bytes)),
                                "FollowDelay.parse")
                        .within(PASTED)
                        .seededWith(Samples.text("90s..1h30m")),
                Target.<Resolution>of(
                                "zone-name",
                                1_024,
                                bytes -> Resolution.start(Samples.text(bytes), name -> Optional.of(link)),
                                "Resolution.start",
                                "NameParser.parse",
                                "Label.parse",
                                "Petname.parse")
                        .within(PASTED)
                        .seededWith(
                                Samples.text("git.bob.alice.mesh/a%20b"),
                                Samples.text("alice/a?min=3.1"),
                                Samples.text("git." + ADDRESS.secretText())));
    }

    private static List<Target<?>> records() {
        Random random = new Random(2);
        WorkingKey key = ROOT.newWorkingKey(1, random);
        ServiceAddress service = ServiceAddress.of(Samples.hash(1));
        ZoneContent content = new ZoneContent(
                Optional.of(ZoneFilesTarget.sampleSnapshot()),
                Optional.of(service),
                Map.of(
                        new Label("a"),
                        new LabelTarget.Zone(ADDRESS),
                        new Label("b"),
                        new LabelTarget.Capsule(Samples.hash(2)),
                        new Label("c"),
                        new LabelTarget.Service(service),
                        new Label("d"),
                        new LabelTarget.Node(Samples.OTHER)));
        HeadSettings settings = new HeadSettings(new Realm("fuzz"), 1_000, 5, List.of(Samples.OTHER));
        byte[] head = key.publish(Optional.empty(), content, settings, Samples.TIME, random)
                .asOptional()
                .orElseThrow()
                .encode();
        return List.of(
                Target.of("zone-id", 32, ZoneId::decode, "ZoneId.decode")
                        .holding(Oracle.canonical(ZoneId::toArray))
                        .seededWith(ADDRESS.id().toArray()),
                // All fields are read before the signatures are verified, and the encrypted part has the next target.
                Target.<ZoneContent>of(
                                "zone-head",
                                ZoneHead.BYTES + 8,
                                bytes -> ZoneHead.decode(bytes).then(it -> it.open(ADDRESS)),
                                "ZoneHead.decode",
                                "HybridKey.verify",
                                "SealedContent.open")
                        .holding(Oracle.nothingBut(List.of(head)))
                        .within(HYBRID)
                        .seededWith(head),
                Target.of("zone-content", 6_000, ZoneContent::decode, "ZoneContent.decode")
                        .holding(Oracle.settles(ZoneContent::encodeSecret))
                        .within(Bound.TEXT)
                        .seededWith(content.encodeSecret()),
                Target.of("zone-root-key", 128, RootKey::decode, "RootKey.decode", "KeyFormat.unwrap")
                        .holding(Oracle.canonical(RootKey::encodeSecret))
                        .within(HYBRID)
                        .seededWith(ROOT.encodeSecret()),
                Target.of("zone-working-key", 8_300, WorkingKey::decode, "WorkingKey.decode")
                        .holding(Oracle.canonical(WorkingKey::encodeSecret))
                        .within(HYBRID)
                        .seededWith(key.encodeSecret()));
    }
}
