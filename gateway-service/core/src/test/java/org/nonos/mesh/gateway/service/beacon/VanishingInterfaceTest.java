package org.nonos.mesh.gateway.service.beacon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.gateway.GatewayLimits;
import org.nonos.mesh.gateway.realm.TestKeys;
import org.nonos.mesh.gateway.service.link.Interfaces;

/** Deletes a real interface after the node has listed it. The test needs a network namespace, so it runs a JVM of its own. */
@Tag("containers")
class VanishingInterfaceTest {

    @Test
    void beaconsStartOnTheInterfacesThatAreLeft() throws Exception {
        String java = ProcessHandle.current().info().command().orElseThrow();

        String output = run(
                "unshare",
                "--map-root-user",
                "--net",
                java,
                "-cp",
                System.getProperty("java.class.path"),
                getClass().getName());

        assertThat(output).contains("joined [stays]");
    }

    /** Runs inside the namespace. */
    static void main() throws Exception {
        List<String> names = List.of("vanishes", "stays");
        for (String name : names) {
            run("ip", "link", "add", name, "up", "type", "veth", "peer", "name", name + "-peer");
            run("ip", "link", "set", name + "-peer", "up");
            run("ip", "address", "add", "10.0." + names.indexOf(name) + ".1/24", "dev", name);
            while (!NetworkInterface.getByName(name).isUp()) {
                // The kernel reports the carrier up to a second later.
                Thread.sleep(20);
            }
        }
        List<NetworkInterface> listed = Interfaces.all().toList();
        run("ip", "link", "delete", "vanishes");

        BeaconSettings settings = new BeaconSettings(40512, "239.255.77.78", "ff02::4e4f:4e4f", names, false);
        try (BeaconSockets sockets = new BeaconSockets(
                settings, GatewayLimits.defaults(), TestKeys.gate(), () -> 0, _ -> {}, (_, _) -> {})) {
            sockets.start(listed);
            System.out.println("joined " + sockets.multicastInterfaces());
        }
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
