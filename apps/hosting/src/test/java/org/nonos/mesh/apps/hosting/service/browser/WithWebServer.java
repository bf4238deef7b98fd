package org.nonos.mesh.apps.hosting.service.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.apps.hosting.service.runtime.AdjacentSites;
import org.nonos.mesh.apps.hosting.service.site.Site;
import org.nonos.mesh.apps.hosting.service.site.SiteServer;
import org.nonos.mesh.apps.sharing.service.zone.FollowedLabels;
import org.nonos.mesh.apps.sharing.zone.node.VirtualMesh;
import org.nonos.mesh.apps.sharing.zone.node.VirtualNode;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.Label;

/** The web server of a node that owns the zone {@code blog}, in a virtual mesh. Each capsule is a site whose file {@code f} holds the capsule's id. It reaches no service. */
abstract class WithWebServer {
    static final int SOCKS_PORT = 1;
    static final String BROWSER = "User-Agent: Mozilla/5.0";

    VirtualMesh mesh;
    VirtualNode node;
    LocalWebServer server;
    SiteNames names;

    final Map<Map.Entry<Bytes32, Label>, FollowedLabels.Followed> follows = new ConcurrentHashMap<>();

    private record OneFile(Bytes32 id) implements Site {
        @Override
        public String version() {
            return id.hex();
        }

        @Override
        public Optional<Instant> modified() {
            return Optional.empty();
        }

        @Override
        public Optional<Entry> find(String path) {
            return Optional.of(new Entry(path, false, id.hex().length())).filter(_ -> path.equals("f"));
        }

        @Override
        public InputStream open(Entry file, long offset, long length) {
            return new ByteArrayInputStream(id.hex().getBytes(UTF_8), (int) offset, (int) length);
        }
    }

    record Answer(String text) {
        int status() {
            return Integer.parseInt(text.split(" ")[1]);
        }

        String header(String name) {
            return Pattern.compile("(?im)^" + name + ": (.*)")
                    .matcher(text)
                    .results()
                    .map(it -> it.group(1))
                    .findFirst()
                    .orElse("");
        }

        String body() {
            return text.split("\r\n\r\n", 2)[1];
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) {
        mesh = new VirtualMesh(folder, 1);
        node = mesh.add();
        node.share("blog", "first".getBytes(UTF_8));
        ZoneSites zones = new ZoneSites(node.roles, mesh::nowMillis);
        names = new SiteNames(zones, (zone, label) -> Optional.ofNullable(follows.get(Map.entry(zone, label))));
        AliasTable aliases = new AliasTable(node.storage.records(), new byte[32], mesh::nowMillis);
        server = new LocalWebServer(
                new SiteServer(new SimpleMeterRegistry().counter("requests")),
                port -> new SiteRouter(names, aliases, zones, OneFile::new, AdjacentSites.NONE, new ServiceProxy(port)),
                () -> SOCKS_PORT,
                new Callers(false));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    String aliasOf(String site) {
        return URI.create(server.open(site, false)).getHost();
    }

    /** @param request method and target */
    Answer ask(String host, String request, String... headers) throws IOException {
        return ask(server.connectToWeb(() -> true), host, request, headers);
    }

    Answer ask(Socket socket, String host, String request, String... headers) throws IOException {
        String head = request + " HTTP/1.0\r\nHost: " + host + "\r\n"
                + Stream.of(headers).map(it -> it + "\r\n").collect(Collectors.joining()) + "\r\n";
        try (socket) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(head.getBytes(UTF_8));
            return new Answer(new String(socket.getInputStream().readAllBytes(), UTF_8));
        }
    }
}
