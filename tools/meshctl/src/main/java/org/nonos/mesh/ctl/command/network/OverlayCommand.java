package org.nonos.mesh.ctl.command.network;

import java.time.Instant;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.overlay.OverlayApi;
import org.nonos.mesh.admin.overlay.OverlayJson;
import org.nonos.mesh.admin.overlay.OverlayServiceJson;
import org.nonos.mesh.ctl.option.NodeOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows how the node stands with Tor or Anyone. */
@Command(
        name = "overlay",
        mixinStandardHelpOptions = true,
        description = "Shows the state of the Tor or Anyone daemon, this node's address in that network, and"
                + " the connections and services that use it.")
public final class OverlayCommand implements Callable<Integer> {

    public static final String NONE =
            "the node runs without an overlay network; to use one, start it with mesh up --overlay"
                    + " tor or --overlay anyone";

    @Mixin
    NodeOptions node = new NodeOptions();

    @Override
    public Integer call() {
        return node.ask(OverlayApi.show(), OverlayCommand::print);
    }

    private static void print(OverlayJson overlay) {
        String network = overlay.network();
        if (network.isEmpty()) {
            System.out.println(NONE);
        } else {
            String trouble = overlay.trouble();
            long since = overlay.reachableSinceMillis();
            System.out.println("network    " + network
                    + (overlay.only() ? ", and no other way in or out" : ", besides direct links"));
            System.out.println("daemon     " + overlay.control() + ", "
                    + (trouble.isEmpty() ? "version " + overlay.version() : trouble));
            System.out.println("address    " + overlay.address());
            System.out.println(
                    "reachable  " + (since == 0 ? "not yet" : "since " + Instant.ofEpochSecond(since / 1_000)));
        }
        System.out.println("links      " + overlay.links() + " over an overlay or a bridge");
        overlay.services()
                .forEach(service -> System.out.println(
                        "service    " + service(service) + (service.reachable() ? "" : " (not published yet)")));
    }

    public static String service(OverlayServiceJson service) {
        String address = service.address();
        return (address.isEmpty() ? "an address that the daemon will give" : address + ":" + service.port())
                + " reaches 127.0.0.1:" + service.targetPort();
    }
}
