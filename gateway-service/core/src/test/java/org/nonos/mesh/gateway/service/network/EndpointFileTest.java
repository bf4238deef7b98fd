package org.nonos.mesh.gateway.service.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointFileTest {
    @Test
    void theEndpointFollowsTheFileAndOutlastsAMistake(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("mesh-0");
        EndpointFile file = new EndpointFile(path);
        assertThat(file.read(40511)).isEmpty();

        Files.writeString(path, "[2001:db8::7]\n");
        assertThat(file.read(40511)).contains("[2001:db8:0:0:0:0:0:7]:40511");

        Files.writeString(path, "a.example:99999");
        assertThat(file.read(40511)).contains("[2001:db8:0:0:0:0:0:7]:40511");

        Files.delete(path);
        assertThat(file.read(40511)).isEmpty();
    }
}
