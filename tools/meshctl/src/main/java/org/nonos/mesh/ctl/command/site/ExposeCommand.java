package org.nonos.mesh.ctl.command.site;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.Answer;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.expose.NewServiceJson;
import org.nonos.mesh.admin.expose.ServiceJson;
import org.nonos.mesh.admin.expose.ServicesJson;
import org.nonos.mesh.admin.overlay.OverlayApi;
import org.nonos.mesh.admin.overlay.OverlayServiceJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.command.network.OverlayCommand;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.RealmText;
import org.nonos.mesh.ctl.view.ServiceReach;
import org.nonos.mesh.ctl.view.Table;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import org.nonos.mesh.protocol.text.Plurals;
import org.nonos.mesh.protocol.text.TypedText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a TCP service of this machine reachable in the mesh; without a port, lists those that are. */
@Command(
        name = "expose",
        mixinStandardHelpOptions = true,
        description = {
            "Makes a TCP service of this machine (127.0.0.1:PORT) reachable in the mesh, until it is removed.",
            "The service gets its own address, which does not reveal its host. That needs a mesh of five"
                    + " or more nodes. Without PORT, the"
                    + " command lists the exposed services."
        },
        footerHeading = "%nExamples:%n",
        footer = {"  mesh expose 8080", "  mesh expose 22 --as 22"})
public final class ExposeCommand implements Callable<Integer> {

    private static final int STANDARD_PORT = 80;
    private static final String USUAL_SOCKS_PORT = "40513";
    private static final Pattern SERVICE_ID = Pattern.compile("[0-9a-f]{16}");

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(arity = "0..1", paramLabel = "PORT", description = "The local port that the service listens on.")
    @Nullable
    Integer targetPort;

    @Option(names = "--as", paramLabel = "PORT", description = "The port that clients connect to (default: 80).")
    @Nullable
    Integer port;

    @Option(
            names = "--host",
            paramLabel = "NAME",
            description =
                    "The container or host on which the program listens. It must be listed in mesh.gateway.service-hosts (default: this machine).")
    @Nullable
    String host;

    @Option(
            names = "--public",
            description = "Serve it at this node's own address. This is faster, but anybody who knows the address"
                    + " can identify the node.")
    boolean atNode;

    @Option(
            names = "--reduced-anonymity",
            description =
                    "Accept a hidden address although the mesh has too few nodes or connections to hide its host.")
    boolean reducedAnonymity;

    @Option(
            names = "--post-quantum",
            description =
                    "Print hidden addresses in their longer form, which also names the service's post-quantum key."
                            + " Give that form to mesh zone set.")
    boolean postQuantum;

    @Option(
            names = "--overlay",
            description = "Also give the service an address in Tor or Anyone, for people who use that network and"
                    + " have no mesh node.")
    boolean overlay;

    @Option(
            names = "--client",
            paramLabel = "KEY",
            description = "With PORT or --allow, give access to the client that has this key (see --client-key)."
                    + " May be repeated.")
    List<String> clients = List.of();

    @Option(
            names = "--allow",
            paramLabel = "ID",
            description =
                    "Restrict this service to the clients given with --client. Without --client, open it to everyone.")
    @Nullable
    String allow;

    @Option(names = "--remove", paramLabel = "ID", description = "Remove the service.")
    @Nullable
    String remove;

    @Option(
            names = "--confirm",
            paramLabel = "ID",
            description = "Serve a service again that was restored from a backup.")
    @Nullable
    String confirm;

    @Option(
            names = "--client-key",
            paramLabel = "ADDRESS",
            description = "Print this node's client key for someone else's service. Give the key to the service's"
                    + " owner to get access.")
    @Nullable
    String keyFor;

    @Override
    public Integer call() {
        refuseWhatWouldBePassedOver();
        String changed = allow == null ? "" : serviceId(allow);
        String removed = remove == null ? "" : serviceId(remove);
        String foreign = keyFor == null ? "" : address(keyFor);
        try (NodeClient client = node.connect()) {
            if (targetPort != null) {
                add(client, targetPort);
            } else if (!changed.isEmpty()) {
                node.show(System.out, client.exchange(ExposeApi.allow(changed, clients)), answer -> {
                    System.out.println(name(answer));
                    System.out.println(audience(answer));
                });
            } else if (!removed.isEmpty()) {
                client.send(ExposeApi.remove(removed));
            } else if (confirm != null) {
                node.show(
                        System.out,
                        client.exchange(ExposeApi.confirm(serviceId(confirm))),
                        answer -> System.out.println(audience(answer)));
            } else if (!foreign.isEmpty()) {
                node.show(
                        System.out,
                        client.exchange(ExposeApi.clientKey(foreign)),
                        answer -> System.out.println(answer.key()));
            } else {
                node.show(System.out, client.exchange(ExposeApi.list()), this::print);
            }
        }
        return ExitCode.OK;
    }

    /** An option that has no effect here was meant to have one: left out, --client would open a service to everyone. */
    private void refuseWhatWouldBePassedOver() {
        long asked = Stream.of(targetPort, allow, remove, confirm, keyFor)
                .filter(Objects::nonNull)
                .count();
        if (asked > 1) {
            throw usage(
                    "PORT, --allow, --remove, --confirm and --client-key cannot be combined; give one of them at a time");
        }
        if (targetPort == null && (port != null || atNode)) {
            throw usage("--as and --public apply only to a new service, as in mesh expose PORT "
                    + (atNode ? "--public" : "--as 22"));
        }
        if (reducedAnonymity && (targetPort == null || atNode)) {
            throw usage(
                    "--reduced-anonymity applies only to a new hidden service, as in mesh expose PORT --reduced-anonymity");
        }
        if (!clients.isEmpty() && targetPort == null && allow == null) {
            throw usage("--client needs a service; use mesh expose PORT --client KEY for a new one, or mesh"
                    + " expose --allow ID --client KEY for an existing one");
        }
        if (overlay && (targetPort == null || !clients.isEmpty())) {
            throw usage("--overlay applies only to a new service that is open to everyone, as in mesh expose"
                    + " PORT --overlay");
        }
        if (host != null && (targetPort == null || overlay)) {
            throw usage(
                    "--host needs a port and cannot be combined with --overlay; for example, run mesh expose 8080 --host web");
        }
        if (postQuantum && atNode) {
            throw usage("only a hidden service has a post-quantum address; leave out --public or --post-quantum");
        }
        if (!clients.isEmpty() && atNode) {
            throw usage("a --public service is visible to everyone who knows this node, so it cannot be limited"
                    + " to clients; leave out --public or --client");
        }
    }

    private static String serviceId(String typed) {
        String id = TypedText.word(typed).toLowerCase(Locale.ROOT);
        if (!SERVICE_ID.matcher(id).matches()) {
            throw usage("\"" + typed.strip()
                    + "\" is not a service's id, which has 16 hexadecimal digits; mesh expose lists them");
        }
        return id;
    }

    private static String address(String typed) {
        return ServiceAddress.parse(typed)
                .asOptional()
                .orElseThrow(() -> usage("\"" + typed.strip()
                        + "\" is not a service's address, which has 56 characters followed by .mesh; ask its"
                        + " owner, who can see it with mesh expose"))
                .text();
    }

    private static CtlFailure usage(String sentence) {
        return new CtlFailure(ExitCode.USAGE, sentence);
    }

    private void add(NodeClient client, int target) {
        if (overlay && client.send(OverlayApi.show()).network().isEmpty()) {
            throw new CtlFailure(ExitCode.FAILED, OverlayCommand.NONE);
        }
        Answer<ServiceJson> added = client.exchange(ExposeApi.add(new NewServiceJson(
                target,
                port == null ? STANDARD_PORT : port,
                atNode,
                new ArrayList<@Nullable String>(clients),
                host,
                reducedAnonymity ? Boolean.TRUE : null)));
        Answer<OverlayServiceJson> inOverlay =
                overlay ? client.exchange(OverlayApi.expose(added.value().id())) : null;
        if (inOverlay != null) {
            added.json().asObject().set("overlay", inOverlay.json());
            RealmText.warnOutside(
                    client, "anybody who has the onion address can reach this service without the realm key");
        }
        String socks = client.send(ExposeApi.list()).socks();
        node.show(System.out, added, answer -> {
            System.out.println(name(answer) + " reaches " + hostOf(answer) + ":" + target);
            if (inOverlay != null) {
                System.out.println(OverlayCommand.service(inOverlay.value()));
            }
            System.out.println(audience(answer));
            String address = addressOf(answer);
            int named = answer.port();
            System.out.println((clients.isEmpty() ? "From any node: " : "From a client's node: ")
                    + ServiceReach.command(address, named, target, "127.0.0.1:" + USUAL_SOCKS_PORT));
            System.out.println(
                    "If that node's SOCKS port is not " + USUAL_SOCKS_PORT + ", use its port instead" + own(socks));
        });
    }

    /** Callers are on other nodes, so this one's port would mislead them; it is of use for a try from here. */
    private static String own(String socks) {
        String port = socks.substring(socks.lastIndexOf(':') + 1);
        if (port.equals(USUAL_SOCKS_PORT)) {
            return ".";
        }
        return port.isEmpty() ? "; this node has none." : "; this node's is " + port + ".";
    }

    /** Port 80 goes without saying. */
    private String name(ServiceJson service) {
        int port = service.port();
        return addressOf(service) + (port == STANDARD_PORT ? "" : ":" + port);
    }

    private String addressOf(ServiceJson service) {
        return postQuantum && !service.atNode() ? service.postQuantumAddress() : service.address();
    }

    private static String hostOf(ServiceJson service) {
        return service.targetHost().isEmpty() ? "127.0.0.1" : service.targetHost();
    }

    private static String audience(ServiceJson service) {
        int clients = service.clients().size();
        return clients == 0
                ? "It is open to everyone who has the address."
                : "It is for " + Plurals.count(clients, "client") + " only; nobody else can find it.";
    }

    private void print(ServicesJson answer) {
        Table services = new Table("ID", "ADDRESS", "REACHES", "STATE", "FOR");
        for (ServiceJson service : answer.items()) {
            int clients = service.clients().size();
            services.row(
                    service.id(),
                    name(service),
                    hostOf(service) + ":" + service.targetPort(),
                    service.state(),
                    clients == 0 ? "everyone" : Plurals.count(clients, "client"));
        }
        services.print(System.out, "");
        String socks = answer.socks();
        System.out.println(
                socks.isEmpty()
                        ? "This node's SOCKS5 port is not open."
                        : "SOCKS5 for programs of this machine: " + socks);
    }
}
