package org.nonos.mesh.apps.sharing.zone.node;

import java.util.Locale;
import java.util.Optional;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.OwnerStore;
import org.nonos.mesh.protocol.capsule.Manifest;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.identity.OnionAddress;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.text.SavedBytes;
import org.nonos.mesh.protocol.text.TypedId;
import org.nonos.mesh.protocol.text.TypedText;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.LabelTarget;
import org.nonos.mesh.zone.Petname;
import org.nonos.mesh.zone.Resolution;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneLink;

/** Reads what people type for a zone, a label's target or an entry of the deny list, and writes it back. */
public record TypedNames(NodeRoles roles) {
    /** Before a zone's hash. */
    public static final String ZONE = "zone:";

    /** Before the hash of a capsule's id. */
    public static final String CAPSULE = "capsule:";

    /** A hash, which gives no access. */
    public record DenyEntry(boolean capsule, Bytes32 hash) {
        public String text() {
            return (capsule ? CAPSULE : ZONE) + hash.hex();
        }
    }

    /** The hash of the zone that a hash, a name or a link means. */
    public Bytes32 zone(String typed) {
        return hashAfter(ZONE, typed)
                .or(() -> TypedId.parse(typed).asOptional())
                .orElseGet(() -> roles.resolver().linkOf(typed).address().id().hash());
    }

    /** Empty for a name that a new zone could have. */
    public Optional<OwnedZone> owned(String typed) {
        return Petname.parse(typed)
                        .asOptional()
                        .filter(name -> roles.owned().named(name).isEmpty()
                                && roles.names().find(name).isEmpty())
                        .isPresent()
                ? Optional.empty()
                : Optional.of(roles.owned().latest(zone(typed)).orElseThrow(OwnerStore::notOwned));
    }

    public OwnedZone requireOwned(String typed) {
        return owned(typed).orElseThrow(OwnerStore::notOwned);
    }

    /** 64 hexadecimal digits are a capsule id; a node is given by its address. */
    public LabelTarget target(String typed) {
        return TypedId.parse(typed)
                .asOptional()
                .<LabelTarget>map(LabelTarget.Capsule::new)
                .or(() -> ServiceAddress.parse(typed).asOptional().map(LabelTarget.Service::new))
                .or(() -> OnionAddress.parse(typed).asOptional().map(it -> new LabelTarget.Node(it.nodeId())))
                .orElseGet(() -> switch (roles.resolver().resolve(typed, false)) {
                    case Resolution.Zone(ZoneLink link)
                    when link.path().isEmpty() -> new LabelTarget.Zone(link.address());
                    case Resolution.Target(LabelTarget target, String path) when path.isEmpty() -> target;
                    default ->
                        throw new ZoneFailure(
                                ZoneFailure.Reason.BAD_LINK, "This applies to a whole zone; leave the path out.");
                });
    }

    public DenyEntry denyEntry(String typed) {
        return hashAfter(CAPSULE, typed)
                .map(hash -> new DenyEntry(true, hash))
                .or(() -> hashAfter(ZONE, typed).map(hash -> new DenyEntry(false, hash)))
                .or(() -> ZoneLink.parse(typed)
                        .asOptional()
                        .map(link -> new DenyEntry(false, link.address().id().hash())))
                .orElseGet(() -> switch (target(typed)) {
                    case LabelTarget.Zone(ZoneAddress address) ->
                        new DenyEntry(false, address.id().hash());
                    // A zone's hash that has lost its prefix.
                    case LabelTarget.Capsule(Bytes32 id, var _)
                    when roles.mirror().zones().contains(id) || roles.denied().contains(id) -> new DenyEntry(false, id);
                    case LabelTarget.Capsule(Bytes32 id, var _) -> new DenyEntry(true, Manifest.denyHash(id));
                    default ->
                        throw new ZoneFailure(
                                ZoneFailure.Reason.BAD_LINK,
                                "Only zones and capsules can be denied, and this is a node or a service.");
                });
    }

    private static Optional<Bytes32> hashAfter(String prefix, String typed) {
        return Optional.of(TypedText.word(typed).toLowerCase(Locale.ROOT))
                .filter(word -> word.startsWith(prefix))
                .map(word -> Bytes32.parseHex(word.substring(prefix.length()))
                        .asOptional()
                        .orElseThrow(() -> new ZoneFailure(
                                ZoneFailure.Reason.BAD_LINK,
                                prefix + " must be followed by 64 hexadecimal digits; copy them again.")));
    }

    /** From Base64. */
    public static RootKey rootKey(String text) {
        return ZoneFailure.require(SavedBytes.parse(text).then(RootKey::decode), ZoneFailure.Reason.BAD_INPUT);
    }

    /** As {@link #target} reads it. */
    public static String secretText(LabelTarget target) {
        return switch (target) {
            case LabelTarget.Zone(ZoneAddress address) -> ZoneLink.to(address).secretText();
            case LabelTarget.Capsule(Bytes32 id, var _) -> id.hex();
            case LabelTarget.Service(ServiceAddress address) -> address.text();
            case LabelTarget.Node(NodeId node) -> node.onionAddress().text();
        };
    }
}
