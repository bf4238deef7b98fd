package org.nonos.mesh.capsule.runner;

import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import org.nonos.mesh.capsule.CapsuleKind;
import org.nonos.mesh.capsule.Engine;
import org.nonos.mesh.capsule.RunProfile;
import org.nonos.mesh.capsule.SandboxMessage;
import org.nonos.mesh.capsule.wasm.ModuleRewriter;
import org.nonos.mesh.capsule.wasm.RewrittenModule;
import org.nonos.mesh.protocol.wire.Decoded;

/** A capsule's module, prepared once for each profile and engine that a run asks for. It chooses the engine. */
final class PreparedModule {
    /** Endive's parsed form of more code does not fit into the runner's heap. */
    private static final int MAX_ENDIVE_CODE_MIB = 5;

    /** A request to a small web capsule is mostly the making of an instance, which faster code does not shorten. */
    private static final int MAX_SMALL_WEB_CODE_BYTES = 256 * 1024;

    private final CapsulePackage capsule;
    private final boolean hasV8;
    private final Map<RunProfile, RewrittenModule> rewritten = new EnumMap<>(RunProfile.class);
    private final Map<RunProfile, V8Module> onV8 = new EnumMap<>(RunProfile.class);
    private final Map<RunProfile, EndiveModule> onEndive = new EnumMap<>(RunProfile.class);

    /**
     * @param hasV8 whether {@link V8Library} is loaded and may be used
     * @throws IllegalArgumentException with a clause for people
     */
    PreparedModule(CapsulePackage capsule, boolean hasV8) {
        this.capsule = capsule;
        this.hasV8 = hasV8;
        if (prefersV8()) {
            v8(RunProfile.V2);
        } else {
            endive(RunProfile.V2).compileUnlessSmall();
        }
    }

    SandboxMessage.Ended run(SandboxMessage.Run run) {
        RunProfile profile = run.invocation().profile();
        boolean useV8 = run.engine() == Engine.QUICKEST ? prefersV8() : hasV8 && run.engine() == Engine.NATIVE;
        return useV8 ? v8(profile).run(run) : endive(profile).run(run);
    }

    private boolean prefersV8() {
        RewrittenModule module = rewritten(RunProfile.V2);
        return hasV8
                && (capsule.settings().kind() == CapsuleKind.PROGRAM
                        || module.usesSimd()
                        || module.codeBytes() > MAX_SMALL_WEB_CODE_BYTES);
    }

    private synchronized RewrittenModule rewritten(RunProfile profile) {
        return rewritten.computeIfAbsent(profile, _ -> switch (ModuleRewriter.rewrite(
                capsule.module(), capsule.settings().memoryMib(), profile)) {
            case Decoded.Ok<RewrittenModule>(RewrittenModule module) -> module;
            case Decoded.Refused<RewrittenModule>(String _, String detail) ->
                throw new IllegalArgumentException(detail);
        });
    }

    private synchronized V8Module v8(RunProfile profile) {
        return onV8.computeIfAbsent(profile, _ -> new V8Module(capsule, rewritten(profile)));
    }

    private synchronized EndiveModule endive(RunProfile profile) {
        RewrittenModule module = rewritten(profile);
        if (module.usesSimd() || module.codeBytes() > MAX_ENDIVE_CODE_MIB << 20) {
            throw new IllegalArgumentException(
                    "only the engine V8 runs a module with "
                            + (module.usesSimd() ? "SIMD" : "more than " + MAX_ENDIVE_CODE_MIB + " MiB of code")
                            + (hasV8
                                    ? ""
                                    : "; V8 needs Linux on x86-64 with glibc and seccomp, and 40 MB in a folder that allows execution"));
        }
        // Two parsed forms of a large module would not fit either.
        onEndive.keySet().retainAll(Set.of(profile));
        return onEndive.computeIfAbsent(profile, _ -> new EndiveModule(capsule, module));
    }
}
