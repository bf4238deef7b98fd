package org.nonos.mesh.tests.helm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.nonos.mesh.tests.acceptance.Typed;
import tools.jackson.databind.ObjectMapper;

/** Podman with a store and a network of its own, which has no way out. Nothing of it is left when it closes. */
final class Podman implements AutoCloseable {

    static final Path PROGRAM = Path.of("/usr/bin/podman");

    private static final String NETWORK = "mesh-pods";
    private static final String SUBNET = "10.89.213.";

    private final Path folder;

    /** @param folder with a short path: it holds sockets */
    Podman(Path folder) throws IOException {
        this.folder = folder;
        // Podman's own limits are above what many machines grant.
        Files.writeString(folder.resolve("containers.conf"), """
                [containers]
                default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
                log_driver = "k8s-file"
                [engine]
                cgroup_manager = "cgroupfs"
                runtime = "runc"
                events_logger = "none"
                [network]
                network_backend = "netavark"
                network_config_dir = "%s"
                """.formatted(folder.resolve("networks")));
        run("network", "create", "--internal", "--disable-dns", "--subnet", SUBNET + "0/24", NETWORK)
                .done();
        rule("-I");
    }

    /** Beside Docker, the machine drops what crosses any bridge but Docker's. */
    private static void rule(String change) throws IOException {
        Typed.other("iptables", change, "FORWARD", "-s", SUBNET + "0/24", "-d", SUBNET + "0/24", "-j", "ACCEPT")
                .done();
    }

    /** Of the pod with this number, from 0. */
    static String address(int number) {
        return SUBNET + (10 + number);
    }

    Typed run(Object... words) throws IOException {
        return Typed.other(Stream.concat(
                        Stream.of(
                                "env",
                                "CONTAINERS_CONF=" + folder.resolve("containers.conf"),
                                PROGRAM,
                                "--root",
                                folder.resolve("store"),
                                "--runroot",
                                folder.resolve("run"),
                                "--tmpdir",
                                folder.resolve("tmp")),
                        Stream.of(words))
                .toArray());
    }

    void play(Map<String, Object> pod, String address) throws IOException {
        Path manifest = Files.write(folder.resolve("pod.json"), new ObjectMapper().writeValueAsBytes(pod));
        run("kube", "play", "--quiet", "--network", NETWORK, "--ip", address, manifest)
                .done();
    }

    /**
     * The pod's address, once this machine reaches it over the network's own bridge. Podman gives a network without a way out no
     * route from the host, and a call would leave by the default one.
     */
    String reach(int number) throws IOException {
        String bridge = run("network", "inspect", "--format", "{{.NetworkInterface}}", NETWORK)
                .done();
        Typed.other("ip", "address", "replace", SUBNET + "1/24", "dev", bridge).done();
        // A pod that was replaced has its old IP address, but a new hardware address.
        Typed.other("ip", "neighbour", "flush", "dev", bridge).done();
        assertThat(Typed.other("ip", "route", "get", address(number)).done()).contains(" dev " + bridge + " ");
        return address(number);
    }

    @Override
    public void close() throws IOException {
        run("pod", "rm", "--all", "--force", "--time", "0");
        run("network", "rm", "--force", NETWORK);
        run("rmi", "--all", "--force");
        Typed.other("umount", folder.resolve("store/overlay"));
        rule("-D");
    }
}
