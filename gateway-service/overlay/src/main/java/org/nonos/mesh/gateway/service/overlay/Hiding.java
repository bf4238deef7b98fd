package org.nonos.mesh.gateway.service.overlay;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.nonos.mesh.gateway.service.feature.HiddenMode;
import org.nonos.mesh.gateway.service.key.IdentityCustody;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.store.DataFolder;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Keeps an identity either hidden or not: peers remember where they have seen it, so one start of the other kind gives it away for good. */
final class Hiding implements HiddenMode {

    static final String MARK = "hidden";

    /** Each would tell where the node is. */
    private static final List<String> TELLTALES = List.of(
            "mesh.gateway.advertised-endpoints",
            "mesh.gateway.public-endpoint-file",
            "mesh.discovery.advertised-endpoints",
            "mesh.gateway.radio.ports",
            "mesh.gateway.radio.endpoints");

    private final boolean only;
    private final Environment settings;

    Hiding(boolean only, Environment settings) {
        this.only = only;
        this.settings = settings;
    }

    @Override
    public boolean isOn() {
        return only;
    }

    /**
     * Before the identity is opened.
     *
     * @throws OperatorError where the start would give it away
     */
    @Override
    public void check(Path gatewayFolder) {
        Path mark = gatewayFolder.resolve(MARK);
        if (!only && Files.exists(mark)) {
            throw new OperatorError(
                    "identity-is-hidden",
                    "this identity has run with --overlay-only, and a start without it would show peers its"
                            + " address; give --overlay-only again, or delete " + mark
                            + " to stop hiding the address permanently");
        }
        if (only && !Files.exists(mark) && IdentityCustody.existsIn(gatewayFolder)) {
            throw new OperatorError(
                    "identity-was-seen",
                    "this identity has run without --overlay-only, so peers may know its address; give a new folder with --data");
        }
        for (String key : only ? TELLTALES : List.<String>of()) {
            if (!Binder.get(settings)
                    .bind(key, Bindable.listOf(String.class))
                    .orElseGet(List::of)
                    .isEmpty()) {
                throw new OperatorError(
                        "setting-shows-place",
                        key + " would reveal where the node is, which --overlay-only hides; leave one of them out");
            }
        }
    }

    /** Once the folder is there. */
    @Override
    public void mark(Path gatewayFolder) {
        if (only) {
            DataFolder.replacePrivateFile(
                    gatewayFolder.resolve(MARK),
                    "This identity starts only with --overlay-only.\n".getBytes(StandardCharsets.US_ASCII));
        }
    }
}
