package org.nonos.mesh.capsule.wasm;

import org.nonos.mesh.capsule.RunProfile;

/**
 * What a profile allows a module.
 *
 * @param items of each kind that has no limit of its own, such as data segments
 */
record ModuleLimits(
        int moduleMib,
        int memoryMib,
        int items,
        int functions,
        int functionBytes,
        int locals,
        int tableEntries,
        boolean simd) {
    static ModuleLimits of(RunProfile profile) {
        return switch (profile) {
            case V1 -> new ModuleLimits(16, 64, 50_000, 50_000, 500_000, 2_000, 100_000, false);
            case V2 -> new ModuleLimits(64, 256, 100_000, 250_000, 4_000_000, 40_000, 250_000, true);
        };
    }
}
