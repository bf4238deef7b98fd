package org.nonos.mesh.gateway.service.proof;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.service.feature.FeatureSettings;
import org.nonos.mesh.proof.attached.ProofRequirement;
import org.nonos.mesh.proof.attached.ZkvmReleases;
import org.nonos.mesh.protocol.wire.Decoded;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings for proofs that publishers attach to capsules.
 *
 * @param requiredProofs the keys and programs of which one must prove a capsule before it runs; empty allows every capsule
 * @param zkvmReleases a file that extends the built-in table of zkVM releases
 */
@ConfigurationProperties("mesh.gateway")
public record ProofProperties(
        @DefaultValue List<String> requiredProofs, @Nullable Path zkvmReleases) implements FeatureSettings {

    public ProofProperties {
        requiredProofs = List.copyOf(requiredProofs);
        parse(requiredProofs);
        read(zkvmReleases);
    }

    ProofRequirement requirement() {
        return parse(requiredProofs);
    }

    ZkvmReleases releases() {
        return read(zkvmReleases);
    }

    private static ProofRequirement parse(List<String> names) {
        return valueOf("required-proofs", ProofRequirement.parse(names));
    }

    private static ZkvmReleases read(@Nullable Path file) {
        if (file == null) {
            return ZkvmReleases.builtIn();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return valueOf(
                    "zkvm-releases",
                    ZkvmReleases.builtIn().extendedWith(in.readNBytes(ZkvmReleases.MAX_FILE_BYTES + 1)));
        } catch (IOException _) {
            throw new IllegalArgumentException("mesh.gateway.zkvm-releases names " + file
                    + ", which cannot be read; correct the path, or remove the setting");
        }
    }

    private static <T> T valueOf(String setting, Decoded<T> parsed) {
        return switch (parsed) {
            case Decoded.Ok<T>(T value) -> value;
            case Decoded.Refused<T>(String _, String detail) ->
                throw new IllegalArgumentException("mesh.gateway." + setting + ": " + detail);
        };
    }
}
