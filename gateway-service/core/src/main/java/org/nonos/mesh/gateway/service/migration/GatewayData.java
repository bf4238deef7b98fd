package org.nonos.mesh.gateway.service.migration;

import java.nio.file.Path;
import java.util.function.Supplier;
import org.nonos.mesh.protocol.identity.IdentityKey;

/**
 * What a migration of the gateway may use. The folder is locked, and no feature has opened its files yet.
 *
 * @param key opens the identity key when it is first asked, so that an earlier step can still convert the key's file
 */
public record GatewayData(Path folder, Supplier<IdentityKey> key) {}
