package org.nonos.mesh.tests.model;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nonos.mesh.admin.zone.SourceJson;
import org.nonos.mesh.apps.sharing.zone.ZoneFailure;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.apps.sharing.zone.owner.OwnedZone;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneSource;
import org.nonos.mesh.apps.sharing.zone.owner.ZoneStatus;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Petname;

/** The owner's node, with what its user has chosen and has been told. The classes that run commands share it. */
final class Laptop {
    /** One call to the node. */
    interface Command {
        void run() throws IOException;
    }

    final VirtualNode node;
    final List<Told> links = new ArrayList<>();
    final Map<String, Remembered> names = new HashMap<>();

    /** The recovery secrets of the last backup, once a command has said that this backup opens no new zones. */
    List<Bytes32> retiredSecrets = List.of();

    private final VirtualMesh mesh;
    private final List<VirtualNode> others;

    Laptop(VirtualMesh mesh, VirtualNode node, List<VirtualNode> others) {
        this.mesh = mesh;
        this.node = node;
        this.others = others;
    }

    long nowMillis() {
        return mesh.nowMillis();
    }

    Optional<OwnedZone> zone(String name) {
        return node.roles.owned().named(new Petname(name));
    }

    ZoneStatus status(OwnedZone zone) {
        return node.roles.ownerUpkeep().statuses().of(zone.hash());
    }

    Remembered remembered(String name) {
        return names.getOrDefault(name, Remembered.NOTHING);
    }

    /** Returns what the node remembers, as REST passes it to the command. */
    SourceJson source(String name) {
        ZoneSource known = node.roles.owned().sourceOf(name);
        return new SourceJson(known.paths(), known.excludes(), known.noTimes());
    }

    Told told(OwnedZone zone) {
        return links.stream()
                .filter(it -> it.address.equals(zone.address()))
                .findFirst()
                .orElseGet(() -> {
                    Told told = new Told(zone.address());
                    told.closedTo = retiredSecrets;
                    links.add(told);
                    return told;
                });
    }

    /** Looks at all zones, as {@code mesh zone list} does. */
    void list() {
        for (Told told : links) {
            node.roles.owned().find(told.address.id().hash()).ifPresent(zone -> told.shown(zone, status(zone)));
        }
    }

    /** Returns whether the command has succeeded, and otherwise checks that it has changed nothing. */
    boolean succeeds(Command command) throws IOException {
        return succeeds(command, () -> false);
    }

    boolean succeeds(Command command, BooleanSupplier cancelled) throws IOException {
        Lasting before = new Lasting(node, others);
        boolean refused = false;
        try {
            command.run();
        } catch (ZoneFailure e) {
            refused = true;
        }
        if (cancelled.getAsBoolean() || refused) {
            before.requireUnchanged(nowMillis());
            return false;
        }
        return true;
    }
}
