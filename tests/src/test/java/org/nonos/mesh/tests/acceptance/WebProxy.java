package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A proxy with TLS on loopback that runs a recipe of {@code packaging}. Its files and its log are in the folder. */
record WebProxy(Process process, String url) implements AutoCloseable {
    private static final Path RECIPES = Path.of("../packaging").toAbsolutePath();

    static WebProxy caddy(Path folder, int port, int listenerPort) throws IOException {
        String localOptions = """
        {
          admin off
          local_certs
          skip_install_trust
          auto_https disable_redirects
          default_bind 127.0.0.1
        """;
        Path config = Files.writeString(
                folder.resolve("Caddyfile"),
                Files.readString(RECIPES.resolve("Caddyfile")).replace("\n{\n", "\n" + localOptions));
        ProcessBuilder command = new ProcessBuilder("caddy", "run", "--config", config.toString());
        command.environment()
                .putAll(Map.of(
                        "XDG_DATA_HOME",
                        folder.toString(),
                        "XDG_CONFIG_HOME",
                        folder.toString(),
                        "MESH_WEB_URL",
                        "https://localhost:" + port,
                        "MESH_WEB_LISTENER",
                        "127.0.0.1:" + listenerPort));
        return start(command, folder.resolve("caddy.log"), port);
    }

    static WebProxy nginx(Path folder, int port, int listenerPort) throws IOException {
        Typed.other(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "rsa:2048",
                        "-nodes",
                        "-subj",
                        "/CN=localhost",
                        "-keyout",
                        folder.resolve("key.pem"),
                        "-out",
                        folder.resolve("cert.pem"))
                .done();
        Path config = Files.writeString(folder.resolve("nginx.conf"), """
        daemon off;
        pid nginx.pid;
        events {}
        http {
          server {
            listen 127.0.0.1:%d ssl http2;
            ssl_certificate cert.pem;
            ssl_certificate_key key.pem;
            access_log off;
            %s
          }
        }
        """.formatted(
                port, Files.readString(RECIPES.resolve("nginx-web.conf")).replace(":8650", ":" + listenerPort)));
        return start(
                new ProcessBuilder("/usr/sbin/nginx", "-e", "stderr", "-p", folder.toString(), "-c", config.toString()),
                folder.resolve("nginx.log"),
                port);
    }

    private static WebProxy start(ProcessBuilder command, Path log, int port) throws IOException {
        WebProxy proxy = new WebProxy(
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start(),
                "https://localhost:" + port + "/");
        await("the proxy")
                .atMost(TestMesh.LIMIT)
                .until(() -> !proxy.process.isAlive()
                        || Typed.other("curl", "-sk", "--noproxy", "*", proxy.url + "v1/about")
                                        .status()
                                == 0);
        assertThat(proxy.process.isAlive()).as(Files.readString(log)).isTrue();
        return proxy;
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
