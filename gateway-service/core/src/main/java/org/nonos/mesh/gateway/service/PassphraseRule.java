package org.nonos.mesh.gateway.service;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.kit.boot.SettingsRule;
import org.nonos.mesh.kit.health.OperatorError;
import org.springframework.boot.context.properties.bind.Binder;

/** Refuses settings that name a missing file without which the gateway cannot start. It reads none of them, because one may be a pipe. */
public final class NamedFilesRule implements SettingsRule {
    @Override
    public void check(Binder settings) {
        require(
                "passphrase-file",
                settings.bindOrCreate("mesh.gateway", GatewayProperties.class).passphraseFile());
        for (String name : new String[] {"admin-token-file", "read-token-file"}) {
            settings.bind("mesh.gateway." + name, Path.class).ifBound(file -> require(name, file));
        }
    }

    private static void require(String name, @Nullable Path file) {
        if (file != null && (Files.notExists(file) || Files.isDirectory(file))) {
            throw new OperatorError(
                    "file-missing", "mesh.gateway." + name + " names " + file + ", but there is no such file");
        }
    }
}
