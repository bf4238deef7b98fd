package org.nonos.mesh.tests.cluster;

import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.nonos.mesh.ctl.run.FreePorts;
import org.nonos.mesh.tests.observability.Observability;
import org.nonos.mesh.tests.observability.PrometheusApi;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;

/**
 * Debian's Prometheus in a container on a node's own network, with the repository's configuration files as they are.
 * It stands where the compose file's own Prometheus would, whose image a closed network cannot fetch.
 *
 * <p>Queries go to a published port. Starting a process in the container for each of them takes so long on a busy machine that the
 * dashboards' queries would see several different scrapes.
 */
final class ClusterPrometheus implements AutoCloseable {

    private static final String PROGRAM = "/usr/bin/prometheus";

    private final GenericContainer<?> container;
    private final Network operatorNetwork;
    private final PrometheusApi api;

    private ClusterPrometheus(GenericContainer<?> container, Network operatorNetwork, PrometheusApi api) {
        this.container = container;
        this.operatorNetwork = operatorNetwork;
        this.api = api;
    }

    static boolean isInstalled() {
        return Files.isExecutable(Path.of(PROGRAM));
    }

    /** @param network name of the Docker network that the six services share */
    static ClusterPrometheus start(String network) throws IOException {
        int port = FreePorts.tcp();
        PortBinding published = PortBinding.parse("127.0.0.1:" + port + ":9090");
        // Docker publishes no port of an internal network, so Prometheus has a second network, as in the compose file.
        Network operatorNetwork = Network.newNetwork();
        GenericContainer<?> container = new JoinedContainer(network);
        container
                .withNetwork(operatorNetwork)
                .withCreateContainerCmdModifier(create -> create.withEntrypoint(PROGRAM)
                        .withCmd("--config.file=/etc/prometheus/prometheus.yml", "--storage.tsdb.path=/tmp/prometheus")
                        .withExposedPorts(published.getExposedPort())
                        .getHostConfig()
                        .withPortBindings(published)
                        .withBinds(
                                readOnly(PROGRAM, PROGRAM),
                                readOnly(Observability.PROMETHEUS.toString(), "/etc/prometheus")))
                .start();
        return new ClusterPrometheus(container, operatorNetwork, new PrometheusApi(port));
    }

    /** Joins the services' network before it starts, so that Docker never asks the host's DNS for their names. */
    private static final class JoinedContainer extends GenericContainer<JoinedContainer> {
        private final String servicesNetwork;

        JoinedContainer(String servicesNetwork) {
            super(DockerHere.BASE_IMAGE);
            this.servicesNetwork = servicesNetwork;
        }

        @Override
        protected void containerIsCreated(String containerId) {
            getDockerClient()
                    .connectToNetworkCmd()
                    .withNetworkId(servicesNetwork)
                    .withContainerId(containerId)
                    .exec();
        }
    }

    private static Bind readOnly(String here, String there) {
        return new Bind(here, new Volume(there), AccessMode.ro);
    }

    PrometheusApi api() {
        return api;
    }

    @Override
    public void close() {
        api.close();
        container.stop();
        operatorNetwork.close();
    }
}
