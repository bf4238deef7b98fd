package org.nonos.mesh.ctl.command.site;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.protocol.identity.OnionAddress;
import org.nonos.mesh.protocol.identity.ServiceAddress;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Joins standard input and output with a service, as ssh's {@code ProxyCommand} expects. */
@Command(
        name = "connect",
        mixinStandardHelpOptions = true,
        description = "Connects standard input and output to a service's port.")
public final class ConnectCommand implements Callable<Integer> {

    private static final int MAX_PORT = 65_535;

    @Mixin
    NodeOptions node = new NodeOptions();

    @Parameters(index = "0", paramLabel = "HOST", description = "A name such as git.alice.mesh, or an address.")
    String host = "";

    @Parameters(index = "1", paramLabel = "PORT", description = "The service's port.")
    int port;

    @Override
    public Integer call() throws IOException {
        if (port < 1 || port > MAX_PORT) {
            throw new CtlFailure(ExitCode.USAGE, "PORT must be a number from 1 to " + MAX_PORT);
        }
        try (Socket socket = connect()) {
            Thread.ofPlatform().daemon().start(() -> upload(socket));
            socket.getInputStream().transferTo(new FileOutputStream(FileDescriptor.out));
        }
        return ExitCode.OK;
    }

    private Socket connect() throws IOException {
        try (NodeClient client = node.connect()) {
            String address = resolve(client);
            String socks = client.send(ExposeApi.list()).socks();
            if (socks.isEmpty()) {
                throw new CtlFailure(
                        ExitCode.CONFIG,
                        "the node's SOCKS port is not open; set mesh.gateway.socks-enabled=true, or see mesh doctor");
            }
            Socket socket = new Socket(new Proxy(
                    Proxy.Type.SOCKS,
                    new InetSocketAddress(
                            InetAddress.ofLiteral("127.0.0.1"),
                            URI.create("//" + socks).getPort())));
            try {
                socket.connect(InetSocketAddress.createUnresolved(address, port));
                socket.setTcpNoDelay(true);
                return socket;
            } catch (IOException e) {
                socket.close();
                throw failure(String.valueOf(e.getMessage()), socks, address);
            }
        }
    }

    /** The JDK has only messages for the replies of SOCKS. */
    private CtlFailure failure(String message, String socks, String address) {
        if (!message.contains("SOCKS")) {
            return new CtlFailure(
                    ExitCode.UNREACHABLE,
                    "nothing answers at the node's SOCKS port " + socks + "; run this on the node's machine");
        }
        return message.contains("refused")
                ? new CtlFailure(
                        ExitCode.FAILED,
                        "the service was reached, but nothing listens on its port " + port
                                + "; ask its host which port it has")
                : new CtlFailure(
                        ExitCode.TRY_LATER,
                        "the service cannot be reached; " + ServiceAddress.adviceIfUnreachable(address));
    }

    /** By REST, since SOCKS cannot say why a name fails. */
    private String resolve(NodeClient client) {
        return ServiceAddress.parse(host)
                .asOptional()
                .map(ServiceAddress::text)
                .or(() -> OnionAddress.parse(host).asOptional().map(OnionAddress::text))
                .orElseGet(() -> {
                    ReadJson found = client.send(ReadApi.open(host, false, false));
                    if (!Set.of("service", "node").contains(found.kind())) {
                        throw new CtlFailure(
                                ExitCode.FAILED,
                                "that name means files, not a service; "
                                        + (found.labels().isEmpty()
                                                ? "mesh open shows them"
                                                : "put one of its labels before it: "
                                                        + String.join(
                                                                ", ",
                                                                found.labels().keySet())));
                    }
                    return Objects.requireNonNull(found.target());
                });
    }

    private static void upload(Socket socket) {
        try {
            System.in.transferTo(socket.getOutputStream());
            socket.shutdownOutput();
        } catch (IOException e) {
            // The other direction reports a broken connection.
        }
    }
}
