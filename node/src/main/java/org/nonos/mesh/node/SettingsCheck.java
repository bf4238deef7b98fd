package org.nonos.mesh.node;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.nonos.mesh.gateway.service.realm.RealmKeyFile;
import org.nonos.mesh.kit.boot.MeshApplication;
import org.nonos.mesh.kit.boot.MeshProperties;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;

/** Reads all settings and the realm key file as a start would, and opens neither a folder nor a port. */
@ConfigurationPropertiesScan("org.nonos.mesh")
final class SettingsCheck {
    /** The argument that asks for it. */
    static final String ARGUMENT = "check-settings";

    SettingsCheck(MeshProperties mesh) {
        if (mesh.realmKeyFile() != null) {
            RealmKeyFile.atStart(mesh);
        }
    }

    static void run(String[] args) {
        String[] quiet = Stream.concat(
                        Stream.of(
                                "--spring.main.web-application-type=none",
                                "--spring.main.log-startup-info=false",
                                "--logging.level.org.springframework.context=error"),
                        Arrays.stream(args).filter(it -> !it.equals(ARGUMENT)))
                .toArray(String[]::new);
        MeshApplication.run(SettingsCheck.class, List.of(Layer.values()), quiet).close();
    }
}
