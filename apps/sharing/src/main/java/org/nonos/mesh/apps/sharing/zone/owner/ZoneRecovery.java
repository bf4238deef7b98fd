package org.nonos.mesh.apps.sharing.zone.owner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.remote.HeadAnswers;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.NamedKey;
import org.nonos.mesh.zone.RootKey;
import org.nonos.mesh.zone.ZoneAddress;
import org.nonos.mesh.zone.ZoneContent;
import org.nonos.mesh.zone.ZoneHead;
import org.nonos.mesh.zone.ZoneReader;

/** Gets zones back after a restored backup, a lost machine or a stolen key. */
public final class ZoneRecovery {
    /** What a rotation publishes if the newest version was written elsewhere. */
    public enum Choice {
        /** Nothing: the rotation is refused. */
        NONE,
        /** The newest files, which may be a thief's. */
        ADOPT,
        /** What this node wrote last. */
        OVERWRITE
    }

    private final OwnerParts parts;
    private final OwnerUpkeep upkeep;
    private final OwnerStore store;
    private final HeadWriter heads;

    ZoneRecovery(OwnerParts parts, OwnerUpkeep upkeep) {
        this.parts = parts;
        this.upkeep = upkeep;
        this.store = parts.store();
        this.heads = new HeadWriter(parts, upkeep);
    }

    /** Stores the keys that invited mirrors keep for this node. Returns a sentence for whatever could not be had. */
    public List<String> fetchKeys() {
        Map<Bytes32, KeyDeposits.Deposit> opened = new LinkedHashMap<>();
        Set<Bytes32> seen = new HashSet<>();
        List<String> warnings = new ArrayList<>();
        parts.deposits()
                .fetch(it -> {
                    seen.add(it.head().zone().hash());
                    it.key()
                            .ifPresent(_ -> opened.merge(
                                    it.head().zone().hash(),
                                    it,
                                    (a, b) -> a.head().compareTo(b.head()) < 0 ? b : a));
                })
                .forEach(it -> warnings.add("The mirror " + it.shortName()
                        + " cannot be reached or refuses the ticket, so zones that were created after the backup"
                        + " may be missing."));
        opened.keySet().removeAll(store.zones());
        opened.values().forEach(it -> add(it.key().orElseThrow(), it.head()));
        seen.removeAll(store.zones());
        if (!seen.isEmpty()) {
            warnings.add("The mirrors store " + Plurals.count(seen.size(), "more zone")
                    + " whose keys this node cannot open; "
                    + Plurals.form(
                            seen.size(),
                            "it needs a later backup, or belongs to",
                            "they need a later backup, or belong to")
                    + " another user of a ticket.");
        }
        parts.deposits().replaceSecretFor(store.zones());
        return warnings;
    }

    private void add(NamedKey found, ZoneHead head) {
        store.named(found.name()).ifPresent(it -> heads.lookUp(it.hash()));
        Bytes32 zone = head.zone().hash();
        String name = store.holderOf(found.name().text()).isEmpty()
                ? found.name().text()
                : "recovered-" + zone.hex().substring(0, 8);
        try (var _ = store.lock(zone, name)) {
            store.compute(
                    zone,
                    _ -> new OwnedZone(
                            name,
                            found.key().address(),
                            found.key().encodeSecret(),
                            head,
                            WrittenVersion.EMPTY,
                            List.of(),
                            MirroredHead.of(head),
                            PossibleHolders.NONE));
        }
        upkeep.changed(zone);
    }

    /** Fetches the newest version, and treats it as written here. It signs nothing, but it replaces the recovery secret. */
    public Bytes32 adopt(OwnedZone known) {
        Bytes32 zone = known.hash();
        boolean secretIsNew = parts.deposits().takeReplacement(zone);
        return heads.change(zone, known.name(), found -> {
            OwnedZone owned = store.require(zone);
            requireQuorum(found.orElseThrow(), owned.head());
            heads.requireWritable(zone, true);
            WrittenVersion version = fetched(owned.written(), owned.head(), owned.address(), found.get());
            if (!secretIsNew) {
                parts.deposits().replaceSecret();
            }
            if (owned.isOvertaken()) {
                store.markRecovered(owned);
            }
            store.history().add(store.update(zone, it -> it.adopting(version)));
        });
    }

    /**
     * Certifies a working key of the next epoch. The root key is not stored.
     *
     * @param name for a zone that this node does not own yet
     */
    public Bytes32 rotate(RootKey root, String name, Choice choice) {
        ZoneAddress address = root.address();
        Bytes32 zone = address.id().hash();
        return heads.change(zone, name, found -> {
            Optional<OwnedZone> old = store.find(zone);
            if (old.isEmpty() && choice != Choice.ADOPT) {
                throw ZoneFailure.conflict(
                        ErrorCodes.NOT_APPLICABLE,
                        "This node has written nothing for that zone; --adopt takes it over with its newest content.");
            }
            HeadAnswers answers = found.orElseGet(() -> parts.mirrors()
                    .heads(zone)
                    .findForWriting(
                            address.id(),
                            parts.tickets().all().stream()
                                    .map(it -> it.ticket().mirror())
                                    .toList()));
            ZoneHead latest = old.map(OwnedZone::head).or(answers::highest).orElseThrow(ZoneRecovery::noQuorum);
            requireQuorum(answers, latest);
            requireChoice(old, latest, choice);
            WrittenVersion next = chosen(old, latest, address, answers, choice);
            parts.deposits().replaceSecret();
            heads.publish(
                    new ZoneOwner.Target(
                            name,
                            root.newWorkingKey(
                                    latest.version().epoch() + 1,
                                    parts.context().random()),
                            Optional.empty()),
                    next,
                    Optional.of(answers));
            if (choice == Choice.ADOPT && old.map(OwnedZone::isOvertaken).orElse(true)) {
                store.markRecovered(store.require(zone));
            }
        });
    }

    private static void requireChoice(Optional<OwnedZone> old, ZoneHead latest, Choice choice) {
        boolean foreign = old.map(OwnedZone::isOvertaken).orElse(true);
        if (latest.isFinal() || (latest.isWithdrawn() && !foreign)) {
            throw HeadWriter.withdrawn();
        }
        if (foreign && choice == Choice.NONE) {
            throw latest.isWithdrawn()
                    ? HeadWriter.withdrawnElsewhere()
                    : ZoneFailure.conflict(
                            ErrorCodes.VERSION_CHANGED,
                            "The mesh has version " + latest.version()
                                    + ", which was not written here, so nothing was changed. Look at it with mesh get;"
                                    + " then --adopt keeps it, and --overwrite replaces it by what this node wrote last.");
        }
    }

    private WrittenVersion chosen(
            Optional<OwnedZone> old, ZoneHead latest, ZoneAddress address, HeadAnswers answers, Choice choice) {
        WrittenVersion own = old.map(OwnedZone::written).orElse(WrittenVersion.EMPTY);
        if (old.filter(it -> !it.isOvertaken()).isPresent()) {
            // An update that waits stays in the history: the new epoch must be readable at once.
            return counted(latest.zone().hash(), own.with(contentOf(old.get().published(), address)));
        }
        if (choice == Choice.ADOPT) {
            if (latest.isWithdrawn()) {
                return own.with(contentOf(withheld(latest), address));
            }
            return answers.holding(latest).isEmpty()
                    ? fetched(own, latest, address, answers)
                    : own.with(contentOf(latest, address));
        }
        // What is overwritten goes into the history, if it can be had.
        parts.mirrors().fetchPacks(latest, answers);
        if (own.equals(WrittenVersion.EMPTY)
                || !own.packs().stream()
                        .allMatch(it -> store.packs().has(latest.zone().hash(), it))) {
            throw ZoneFailure.conflict(
                    ErrorCodes.COPY_DAMAGED,
                    "The files that this node wrote are no longer on its disk, so nothing was changed; rotate with --adopt, then share them again.");
        }
        return own;
    }

    private ZoneHead withheld(ZoneHead withdrawal) {
        List<ZoneHead> kept = new ArrayList<>();
        parts.deposits().fetch(it -> {
            if (it.head().zone().equals(withdrawal.zone())) {
                kept.add(it.head());
            }
        });
        return kept.stream()
                .max(Comparator.naturalOrder())
                .orElseThrow(() -> new ZoneFailure(
                        ZoneFailure.Reason.WITHDRAWN,
                        "The zone is withdrawn, and none of this node's mirrors still has its files; add the"
                                + " ticket that was used, or share the files under a new link."));
    }

    private WrittenVersion fetched(WrittenVersion own, ZoneHead head, ZoneAddress address, HeadAnswers answers) {
        parts.mirrors().fetchPacks(head, answers);
        if (!store.packs().hasAll(head)) {
            throw new ZoneFailure(
                    ZoneFailure.Reason.UNREACHABLE,
                    "The files of version " + head.version()
                            + " could not be fetched and stored; check the free disk space, and try again when a mirror is online.");
        }
        return counted(head.zone().hash(), own.with(contentOf(head, address)));
    }

    private WrittenVersion counted(Bytes32 zone, WrittenVersion version) {
        if (version.content().files().isEmpty()) {
            return version;
        }
        try {
            ZoneReader reader = store.reader(zone, version.content().files().get());
            return new WrittenVersion(
                    version.content(),
                    reader.entryCount(),
                    reader.contentBytes(),
                    version.addedBytes(),
                    version.retainedBytes(),
                    version.replacedPacks(),
                    version.replacedUntilMillis());
        } catch (IOException e) {
            return version;
        }
    }

    private static ZoneContent contentOf(ZoneHead head, ZoneAddress address) {
        return ZoneFailure.require(head.open(address), ZoneFailure.Reason.MALFORMED);
    }

    private static void requireQuorum(HeadAnswers answers, ZoneHead head) {
        if (!answers.hasQuorum(head.mirrors())) {
            throw noQuorum();
        }
    }

    private static ZoneFailure noQuorum() {
        return new ZoneFailure(
                ZoneFailure.Reason.UNREACHABLE,
                "Too few nodes that know the zone could be reached, so its newest version is unknown; try again later.");
    }
}
