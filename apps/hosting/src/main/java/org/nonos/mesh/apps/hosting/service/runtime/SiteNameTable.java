package org.nonos.mesh.apps.hosting.service.runtime;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.admin.ErrorCodes;
import org.nonos.mesh.gateway.service.call.CallFailure;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.protocol.wire.Bytes32;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Which local folder each site name was published from, kept in the gateway's {@code site-names.json}. A capsule's name decides
 * which address it takes over, so two folders called {@code dist} need two names.
 */
public final class SiteNameTable {

    private static final int MAX_NAMES = 10_000;

    /** @param folder a hash of its path */
    record Claim(String name, String folder) {}

    private final Path file;

    SiteNameTable(Path gatewayFolder) {
        this.file = gatewayFolder.resolve("site-names.json");
    }

    /** Blocks; false if another folder has the name and is not to be replaced. The oldest claim is evicted when the table is full. */
    public synchronized boolean claim(String name, Bytes32 folder, boolean replace) {
        Claim claim = new Claim(name, folder.hex());
        List<Claim> claims = read();
        claims.remove(claim);
        if (claims.removeIf(it -> name.equals(it.name())) && !replace) {
            return false;
        }
        claims.addFirst(claim);
        DataFolder.replacePrivateFile(
                file, JsonMapper.shared().writeValueAsBytes(claims.subList(0, Math.min(claims.size(), MAX_NAMES))));
        return true;
    }

    private List<Claim> read() {
        try {
            return new ArrayList<>(
                    Files.exists(file) ? List.of(JsonMapper.shared().readValue(file, Claim[].class)) : List.of());
        } catch (JacksonException e) {
            throw new CallFailure(
                    CallFailure.Kind.INTERNAL,
                    ErrorCodes.INTERNAL,
                    file + " cannot be read; restore it, or delete it and publish sites with --name.");
        }
    }
}
