package org.nonos.mesh.protocol.capsule;

import java.util.Optional;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Marks a capsule as a patch, through the name and the version in its manifest (docs/spec/patches.md). Anybody can publish such a
 * name, so a patch counts only if its publisher also published the target.
 *
 * @param base the capsule that the patch is applied to. It is empty if the patch is only the compressed target.
 * @param target the capsule whose content the patch produces
 */
public record PatchName(Optional<Bytes32> base, Bytes32 target) {

    private static final String PREFIX = "patch-";
    private static final String NO_BASE = "none";

    /** Returns nothing for a capsule that is not a patch. */
    public static Optional<PatchName> of(CapsuleDescription description) {
        return of(description.name(), description.version());
    }

    /** Returns nothing unless both texts are spelled exactly as {@link #name} and {@link #version} write them. */
    public static Optional<PatchName> of(String name, String version) {
        if (!name.startsWith(PREFIX)) {
            return Optional.empty();
        }
        Optional<Bytes32> base =
                Bytes32.parseHex(name.substring(PREFIX.length())).asOptional();
        return Bytes32.parseHex(version)
                .asOptional()
                .map(target -> new PatchName(base, target))
                .filter(patch -> patch.name().equals(name) && patch.version().equals(version));
    }

    public static boolean isPatch(Manifest manifest) {
        return of(manifest.description()).isPresent();
    }

    public String name() {
        return PREFIX + base.map(Bytes32::hex).orElse(NO_BASE);
    }

    public String version() {
        return target.hex();
    }
}
