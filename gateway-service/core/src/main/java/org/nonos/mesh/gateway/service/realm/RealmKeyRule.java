package org.nonos.mesh.gateway.service.realm;

import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.kit.boot.SettingsRule;
import org.springframework.boot.context.properties.bind.Binder;

/** Refuses settings whose realm key file is unusable, or with which a closed node would lack its key. */
public final class RealmKeyRule implements SettingsRule {
    @Override
    public void check(Binder settings) {
        RealmKeyFile.atStart(settings.bindOrCreate("mesh", MeshProperties.class));
    }

    /** The key file may come from an option of the start, so {@code mesh config check} judges a missing one. */
    @Override
    public void checkWithoutOptions(Binder settings) {
        if (settings.bindOrCreate("mesh", MeshProperties.class).realmKeyFile() != null) {
            check(settings);
        }
    }
}
