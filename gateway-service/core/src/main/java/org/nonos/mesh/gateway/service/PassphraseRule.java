package org.nonos.mesh.gateway.service;

import java.nio.file.Path;
import org.nonos.mesh.gateway.service.key.PassphraseFile;
import org.nonos.mesh.kit.boot.SettingsRule;
import org.springframework.boot.context.properties.bind.Binder;

/** Refuses a passphrase file that is missing or empty. */
public final class PassphraseRule implements SettingsRule {
    @Override
    public void check(Binder settings) {
        Path file =
                settings.bindOrCreate("mesh.gateway", GatewayProperties.class).passphraseFile();
        if (file != null) {
            PassphraseFile.check(file);
        }
    }
}
