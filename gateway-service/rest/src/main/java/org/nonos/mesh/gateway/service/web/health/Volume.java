package org.nonos.mesh.gateway.service.web.health;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.nonos.mesh.admin.node.DiskJson;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.store.DiskBudget;
import org.nonos.mesh.kit.store.DiskRoom;
import org.nonos.mesh.local.shared.DiskUsage;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.text.Plurals;

/** A file system with the layers that store on it. It decides when the operator is warned. */
record Volume(List<Layer> layers, DiskUsage usage) {

    /** A database needs about this much to commit. The state layer reports its larger reserve for capsules itself. */
    private static final long MIN_FREE_BYTES = 1L << 20;

    /** The warning comes when a tenth of the volume is left, but on a large volume not before this much is left. */
    private static final long MAX_MARGIN_BYTES = 5_000_000_000L;

    private enum State {
        OK,
        LOW,
        FULL,
        READ_ONLY
    }

    private State state() {
        if (!usage.getCanWrite()) {
            return State.READ_ONLY;
        }
        long roomBytes = usage.getFreeBytes() - reserveBytes();
        if (usage.getSizeBytes() == 0 || roomBytes >= Math.min(usage.getSizeBytes() / 10, MAX_MARGIN_BYTES)) {
            return State.OK;
        }
        return roomBytes > 0 ? State.LOW : State.FULL;
    }

    private long reserveBytes() {
        return layers.contains(Layer.GATEWAY) ? DiskBudget.zoneReserveBytes(usage.getSizeBytes()) : MIN_FREE_BYTES;
    }

    private List<String> names() {
        return layers.stream().map(Layer::id).toList();
    }

    DiskJson toJson() {
        return new DiskJson(
                names(),
                usage.getSizeBytes(),
                usage.getFreeBytes(),
                state().name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }

    Optional<Finding> finding() {
        String whose = "the " + String.join(", ", names()) + Plurals.form(layers.size(), " layer", " layers");
        String figures =
                DiskRoom.text(usage.getFreeBytes()) + " of " + DiskRoom.text(usage.getSizeBytes()) + " are free.";
        String remedy = "Free some space or enlarge the volume."
                + (layers.contains(Layer.GATEWAY)
                        ? " The node stores shared and mirrored files only while more than "
                                + DiskRoom.text(reserveBytes()) + " are free."
                        : "");
        return switch (state()) {
            case OK -> Optional.empty();
            case LOW ->
                Optional.of(Finding.warning(
                        "GATEWAY-DISK-LOW", "The disk of " + whose + " is nearly full: " + figures, remedy));
            case FULL ->
                Optional.of(
                        Finding.critical("GATEWAY-DISK-FULL", "The disk of " + whose + " is full: " + figures, remedy));
            case READ_ONLY ->
                Optional.of(
                        Finding.critical(
                                "GATEWAY-DISK-READ-ONLY",
                                "The data folder of " + whose + " cannot be written.",
                                "Check that the folder exists, that it belongs to the node's user, and that its disk is not mounted read-only."));
        };
    }
}
