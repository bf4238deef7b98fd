package org.nonos.mesh.gateway.service.admin;

import org.nonos.mesh.gateway.service.web.AdminToken;
import org.nonos.mesh.kit.boot.SettingsRule;
import org.springframework.boot.context.properties.bind.Binder;

/** Refuses supplied token files with which the gateway could not start. */
public final class TokenFilesRule implements SettingsRule {
    @Override
    public void check(Binder settings) {
        TokenProperties files = settings.bindOrCreate("mesh.gateway", TokenProperties.class);
        AdminToken.checkSupplied(files.adminTokenFile(), files.readTokenFile());
    }
}
