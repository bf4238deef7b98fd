package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.kit.health.OperatorError;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.FileSystemResource;

/** In each case, a bar separates the lines of a settings file. */
class IdleLinesTest {

    @TempDir
    Path folder;

    private StandardEnvironment start(String lines) throws IOException {
        Path file = Files.writeString(folder.resolve("mesh.properties"), lines.replace('|', '\n'));
        StandardEnvironment environment = new StandardEnvironment();
        new SettingsFile()
                .load("test", new FileSystemResource(file))
                .forEach(environment.getPropertySources()::addFirst);
        new ConfigurationCheck().postProcessEnvironment(environment, new SpringApplication(IdleLinesTest.class));
        return environment;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "mesh.gateway.follows=seed stable.shop|    require=approved:secret > 2",
                "mesh.gateway.follows=seed stable.shop require=|approved:secret > 2",
                "mesh.gateway.follows=seed stable.shop;||# The site|start secret.blog > 4",
                "mesh.gateway.follows=seed stable.shop|delay=1h > 2",
                "mesh.gateway.follows=seed stable.shop require=x|+0=3233 > 2",
                "mesh.gateway.follows=seed a.secret require=x|mesh.gateway.Follows=seed b.shop > 1",
                "mesh.gateway.follows[0]=seed a.secret require=x|mesh.gateway.follows=seed a.shop > 1",
                "logging.file.path=C:\\|mesh.realm-key-file=secret > 2"
            })
    void aLineThatCouldBeALostGuardStopsTheStart(String lines, int number) {
        assertThatThrownBy(() -> start(lines))
                .isInstanceOf(OperatorError.class)
                .hasMessageContaining("line " + number + " of ")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aBackslashJoinsAnOptionToItsFollow() throws IOException {
        assertThat(start("mesh.gateway.follows=seed stable.shop \\|    require=x\\|delay=1h")
                        .getProperty("mesh.gateway.follows"))
                .isEqualTo("seed stable.shop require=x delay=1h");
    }

    @Test
    void placeholdersTheFrameworksSettingsAndHarmlessLinesStopNothing() throws IOException {
        assertThat(start(
                                "realm-base=home|mesh.realm=10000000|mesh.realm=${realm-base}|logging.level.realm=debug|colour=blue")
                        .getProperty("mesh.realm"))
                .isEqualTo("home");
    }
}
