package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.layer.Layer;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class PreparedBeansTest {

    @ParameterizedTest
    @CsvSource({
        "mesh.realm,other",
        "mesh.trust.enabled,true",
        "SERVER_ADDRESS,0.0.0.0",
        "server.port,1",
        "spring.config.additional-location,x",
        "logging.level.root,debug",
        "SERVERLESS,1"
    })
    void theyFitWhereNoBeanDependsOnWhatIsSet(String name, String value) {
        assertThat(PreparedBeans.fit(with(name, value))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "mesh.trust.enabled,false",
        "MESH_PROOF_GROTH16_ENABLED,true",
        "MANAGEMENT_SERVER_PORT,1",
        "management.endpoints.web.exposure.include,loggers",
        "spring.profiles.active,x",
        "spring.aot.enabled,false",
        "springdoc.api-docs.enabled,false",
        "server.ssl.enabled,true",
        "server.port-of-mine,1",
        "debug,true"
    })
    void theyDoNotWhereOneMay(String name, String value) {
        assertThat(PreparedBeans.fit(with(name, value))).isFalse();
    }

    private static ConfigurableEnvironment with(String name, String value) {
        ConfigurableEnvironment environment = new AbstractEnvironment() {};
        environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("operator", Map.of(name, value)));
        DefaultPropertiesPropertySource.addOrMerge(
                MeshApplication.defaults(List.of(Layer.values())), environment.getPropertySources());
        return environment;
    }
}
