package org.nonos.mesh.tests.model;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneHistory;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneRecovery;
import org.nonos.mesh.zone.ZoneContent;

/** The owner's commands that upload nothing. Each records what it has told the user. */
final class Owner {
    private final Laptop laptop;
    private final VirtualNode node;
    private final Backup backup;

    Owner(Laptop laptop, Backup backup) {
        this.laptop = laptop;
        this.node = laptop.node;
        this.backup = backup;
    }

    /** Runs a command on the name's zone, and returns the zone's record if there is one and the command has succeeded. */
    private Optional<Told> change(String name, Consumer<OwnedZone> command) throws IOException {
        Optional<OwnedZone> zone = laptop.zone(name);
        return zone.isPresent() && laptop.succeeds(() -> command.accept(zone.get()))
                ? zone.map(laptop::told)
                : Optional.empty();
    }

    void withdraw(String name) throws IOException {
        change(name, node.roles.owner()::withdraw).ifPresent(told -> {
            told.unpromised();
            told.withdrawing = true;
        });
    }

    void label(String name) throws IOException {
        if (laptop.zone(name).filter(it -> !it.head().isWithdrawn()).isPresent()) {
            change(name, zone -> node.setLabel(name, "self", laptop.told(zone).link));
        }
    }

    void enableWeb(String name) throws IOException {
        change(name, node.roles.webLinks()::enable).ifPresent(told -> told.web = Told.Web.ON);
    }

    /** The command may fail after one mirror has obeyed it. */
    void disableWeb(String name) throws IOException {
        laptop.zone(name).map(laptop::told).ifPresent(Told::doubtWeb);
        change(name, node.roles.webLinks()::disable).ifPresent(told -> told.web = Told.Web.OFF);
    }

    void undo(String name, int back) throws IOException {
        Optional<ZoneHistory.Version> earlier = laptop.zone(name)
                .flatMap(zone -> node.roles.owned().history().of(zone.hash()).stream()
                        .skip(back)
                        .findFirst());
        if (earlier.isPresent()) {
            change(
                            name,
                            zone -> node.roles
                                    .owner()
                                    .restore(zone, earlier.get().number().toString(), false))
                    .ifPresent(told -> List.copyOf(told.intended)
                            .forEach(it -> told.tried(laptop.remembered(name).filter(it))));
        }
    }

    void rotate(String name, ZoneRecovery.Choice choice) throws IOException {
        change(name, zone -> node.rotate(node.roles.owned().root(zone.hash()), name, choice))
                .ifPresent(told -> {
                    backup.retire();
                    told.behind = false;
                    if (choice == ZoneRecovery.Choice.OVERWRITE) {
                        told.unpromised();
                    }
                });
    }

    void recoverAll() throws IOException {
        node.roles.owner().recovery().fetchKeys();
        backup.retire();
        for (String name : List.of("x", "y")) {
            recover(name);
        }
    }

    void recover(String name) throws IOException {
        Optional<ZoneContent> before = writtenOf(name);
        change(name, node.roles.owner().recovery()::adopt).ifPresent(told -> {
            backup.retire();
            told.behind = false;
            if (!writtenOf(name).equals(before)) {
                laptop.names.put(name, laptop.remembered(name).withoutFolder());
            }
        });
    }

    private Optional<ZoneContent> writtenOf(String name) {
        return laptop.zone(name).map(it -> it.written().content());
    }
}
