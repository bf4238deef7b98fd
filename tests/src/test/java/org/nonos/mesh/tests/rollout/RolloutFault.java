package org.nonos.mesh.tests.rollout;

import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.tests.planting.Mutation;

/**
 * A fault that {@link PlantedRolloutFaultsTest} plants by taking its fix out.
 *
 * @param complaint is part of the message of the invariant that must notice the fault
 */
record RolloutFault(String effect, String complaint, Mutation mutation) {
    private static final String CORE = "libs/rollout/src/main/java/org/nonos/mesh/rollout/";
    private static final String APPROVAL = "libs/approval/src/main/java/org/nonos/mesh/approval/";
    private static final String RELEASES = "apps/releases/src/main/java/org/nonos/mesh/apps/releases/";
    private static final String INSTALLER = "libs/install/src/main/java/org/nonos/mesh/install/";
    private static final String COMMAND = "tools/meshctl/core/src/main/java/org/nonos/mesh/ctl/";
    private static final String STATE = "state-service/core/src/main/java/org/nonos/mesh/state/";

    static List<RolloutFault> all() {
        return Stream.concat(quick().stream(), others().stream()).toList();
    }

    /** Returns the faults that the model finds in its first weeks. */
    static List<RolloutFault> quick() {
        return List.of(
                new RolloutFault(
                        "the hook runs on an edited file",
                        "the hook gets exactly",
                        new Mutation(INSTALLER + "ReleaseFolder", "if (!causes.isEmpty())", "if (false)")),
                new RolloutFault(
                        "a hidden site changes the state root",
                        "the roots",
                        new Mutation(STATE + "catalogue/RunningTable", "if (!capsule.hidden())", "if (true)")),
                new RolloutFault(
                        "browsers get a release that the follow has not accepted",
                        "browsers get",
                        new Mutation(RELEASES + "service/follow/FollowList", ".accepted()", ".state().wanted()")),
                new RolloutFault(
                        "replaced releases stay on the node",
                        "the bytes of the running and",
                        new Mutation(
                                STATE + "holding/Retention", ".filter(ownership::isOrphan)", ".filter(_ -> false)")),
                new RolloutFault(
                        "a bare ZIP file replaces a folder",
                        "the hook gets exactly",
                        new Mutation(COMMAND + "follow/ReleaseInstaller", "checkBareFile(capsule, content);", "")),
                new RolloutFault(
                        "each release restarts the delay",
                        "nothing has kept",
                        new Mutation(CORE + "Backlog", "policy.keepsSuperseded() ? MAX_WAITING : 1", "1")),
                new RolloutFault(
                        "the label is not read again after a long fetch",
                        "the age of the lookup",
                        new Mutation(
                                CORE + "RolloutCore", "!repair && clocks.steadyMillis() >= freshUntilMillis", "false")),
                new RolloutFault(
                        "the running release is not judged again",
                        "meets the requirement",
                        new Mutation(
                                CORE + "RolloutCore",
                                "activationDue ? Work.Step.ACTIVATE : Work.Step.JUDGE",
                                "Work.Step.ACTIVATE")));
    }

    private static List<RolloutFault> others() {
        return List.of(
                new RolloutFault(
                        "a thief replays old approvals",
                        "meets the requirement",
                        new Mutation(APPROVAL + "Approvals", "statement.equals(earlier)", "true")),
                new RolloutFault(
                        "a thief counts one member twice",
                        "meets the requirement",
                        new Mutation(
                                APPROVAL + "Policy", "byTag.size() >= threshold", "signatures.size() >= threshold")),
                new RolloutFault(
                        "a download runs into the traffic limit",
                        "traffic limit",
                        new Mutation(STATE + "fetch/Transfer", "trafficLeftBytes = leftBytes;", "")),
                new RolloutFault(
                        "a repeated command drops a site's requirement",
                        "meets the requirement",
                        new Mutation(
                                RELEASES + "follow/EarlierRequirements", "_ -> !dropRequirement &&", "_ -> false &&")),
                new RolloutFault(
                        "a repeated command drops a folder's requirement",
                        "meets the requirement",
                        new Mutation(
                                COMMAND + "follow/FolderRollout",
                                "inherited ? stored.required() : terms.required()",
                                "terms.required()")),
                new RolloutFault(
                        "a hidden site evicts a public copy",
                        "own copy",
                        new Mutation(
                                STATE + "holding/Retention", "!hidden || marks.isUnlisted(file.capsuleId())", "true")),
                new RolloutFault(
                        "replaced files pile up beside the folder",
                        "the bytes of the installed",
                        new Mutation(INSTALLER + "ReleaseFolder", "folder.replaced().keepOnlyNewest();", "")),
                new RolloutFault(
                        "the cache has no limit",
                        "the bytes of the running and",
                        new Mutation(STATE + "holding/Retention", "cache.limit(bytes);", "")),
                new RolloutFault(
                        "the previous release keeps the next one out",
                        "nothing has kept",
                        new Mutation(STATE + "holding/Retention", "claims().isNeeded(id)", "claims().isClaimed(id)")),
                new RolloutFault(
                        "each run of the command restarts a folder's delay",
                        "FOLDER",
                        new Mutation(
                                COMMAND + "follow/FolderRollout",
                                "remember(new FolderMemory(release, required, state));",
                                "remember(stored);")),
                new RolloutFault(
                        "a command's own node erases a declared follow",
                        "DECLARED_SITE",
                        new Mutation(
                                RELEASES + "follow/FollowTable", "stored.declared() && !dormant", "stored.declared()")),
                new RolloutFault(
                        "a label expires without a warning",
                        "has warned",
                        new Mutation(
                                RELEASES + "service/follow/FollowFindings", "FollowJson::expiresSoon", "_ -> false")));
    }

    /** Returns the packages that must be loaded anew. All others keep the code that the JVM has compiled for the earlier faults. */
    List<String> packages() {
        return mutation.file().startsWith(STATE)
                ? List.of("state", "tests")
                : List.of("rollout", "approval", "apps", "install", "ctl", "tests");
    }

    boolean needsThief() {
        return mutation.file().startsWith(APPROVAL);
    }

    @Override
    public String toString() {
        return effect;
    }
}
