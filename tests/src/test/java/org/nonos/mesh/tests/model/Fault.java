package org.nonos.mesh.tests.model;

import java.util.List;
import org.nonos.mesh.tests.planting.Mutation;

/** A fault that {@link PlantedFaultsTest} plants: it replaces the guard, which occurs once in the file. */
record Fault(String effect, Theme theme, String file, String guard, String replacement) {
    private static final String ZONES = "apps/sharing/src/main/java/org/nonos/mesh/apps/sharing/zone/";
    private static final String INSTALLER = "libs/install/src/main/java/org/nonos/mesh/install/";
    private static final String COMMAND = "tools/meshctl/core/src/main/java/org/nonos/mesh/ctl/";

    static List<Fault> all() {
        return List.of(
                new Fault(
                        "an exclusion is forgotten",
                        Theme.MISTAKES,
                        ZONES + "owner/OwnerStore",
                        "saveSource(share.next().name(), share.source());",
                        ""),
                new Fault(
                        "an empty source empties the zone",
                        Theme.MISTAKES,
                        ZONES + "owner/UpdateGuards",
                        "next.empties(before)",
                        "false"),
                new Fault(
                        "another link replaces a followed folder",
                        Theme.MISTAKES,
                        INSTALLER + "FollowedFolder",
                        "forgetOtherZone();",
                        ""),
                new Fault(
                        "an update without a mirror ends the link",
                        Theme.MIRRORS,
                        ZONES + "owner/HeadWriter",
                        "!rotates && usesMirrors",
                        "false"),
                new Fault(
                        "a rotation publishes the backup",
                        Theme.BACKUPS,
                        ZONES + "owner/ZoneRecovery",
                        "foreign && choice == Choice.NONE",
                        "false"),
                new Fault(
                        "a wrong clock deletes",
                        Theme.ACCIDENTS,
                        "libs/protocol/src/main/java/org/nonos/mesh/protocol/clock/ClockCheck",
                        "agreed || assumed",
                        "true"),
                new Fault(
                        "an offline withdrawal is called done",
                        Theme.MIRRORS,
                        ZONES + "owner/ZoneFacts",
                        "!awaitedMirrors().isEmpty() && !zone.isWaiting()",
                        "false"),
                new Fault(
                        "Ctrl-C does not cancel",
                        Theme.MISTAKES,
                        ZONES + "owner/ShareAttempt",
                        "discard = step.get();",
                        "step.get();"),
                new Fault(
                        "an interrupted download is shared",
                        Theme.MISTAKES,
                        "libs/zone/src/main/java/org/nonos/mesh/zone/selection/SelectionRules",
                        "(get|",
                        "("),
                new Fault(
                        "a watch moves to another folder",
                        Theme.WATCHES,
                        COMMAND + "job/Watch",
                        "return end(name + \" has been shared from another source\");",
                        "return new Watch(name, zoneId, remembered, includeSecrets, direct).next(false, remembered);"),
                new Fault(
                        "an ended watch starts again",
                        Theme.WATCHES,
                        COMMAND + "job/Job",
                        "input, source, reason);",
                        "input, source, ended);"),
                new Fault(
                        "a watch gains the permission for secrets",
                        Theme.WATCHES,
                        COMMAND + "job/Watch",
                        "arguments.contains(INCLUDE_SECRETS)",
                        "true"),
                new Fault(
                        "a watch overwrites an upload",
                        Theme.WATCHES,
                        ZONES + "owner/ZoneOwner",
                        "name()).withoutPaths()",
                        "name())"),
                new Fault(
                        "a full ticket moves its zone to the strangers' quota",
                        Theme.MIRRORS,
                        ZONES + "mirror/GrantTable",
                        "own.isEmpty() && (offered.isEmpty() || addsNoPack)",
                        "true"),
                new Fault(
                        "a recovery by name keeps the stolen secret",
                        Theme.BACKUPS,
                        ZONES + "owner/ZoneRecovery",
                        "if (!secretIsNew)",
                        "if (false)"),
                new Fault(
                        "browsers get a purged version",
                        Theme.MIRRORS,
                        ZONES + "mirror/WebMirror",
                        "if (newer.isPresent())",
                        "if (false)"),
                new Fault(
                        "a web mirror lags without a warning",
                        Theme.MIRRORS,
                        ZONES + "owner/OwnerWarning",
                        "kind == Kind.WEB_MIRROR_BEHIND",
                        "false"),
                new Fault(
                        "a withdrawal forgets a mirror that dropped out",
                        Theme.MIRRORS,
                        ZONES + "owner/OwnedZone",
                        ".plus(others, untilMillis)",
                        ".withoutExpired(Long.MAX_VALUE).plus(mirrors(), untilMillis)"),
                beforeCommit(
                        "a cancelled --fresh purges the history",
                        Theme.MISTAKES,
                        "if (request.fresh()) store.history().purge(zone);"),
                beforeCommit(
                        "a cancelled --for keeps its lifetime",
                        Theme.MISTAKES,
                        "if (found.isPresent()) store.update(zone, it -> heads.renewed(it, request));"),
                beforeCommit(
                        "a cancelled --overwrite adopts foreign files",
                        Theme.BACKUPS,
                        "if (found.isPresent()) store.update(zone, it -> it.adopting(base(it)));"));
    }

    /** Makes a share run the statement while it can still be cancelled. */
    private static Fault beforeCommit(String effect, Theme theme, String statement) {
        return new Fault(effect, theme, ZONES + "owner/ZoneOwner", "attempt.stage(", statement + " attempt.stage(");
    }

    Mutation mutation() {
        return new Mutation(file, guard, replacement);
    }

    @Override
    public String toString() {
        return effect;
    }
}
