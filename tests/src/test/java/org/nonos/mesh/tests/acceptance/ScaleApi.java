package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Plays the Kubernetes API for a node that asks for its StatefulSet's scale. It writes a service account's files into a folder. */
final class ScaleApi implements AutoCloseable {
    private static final String SECRET = "stand-in";

    private final HttpsServer server;
    private volatile String answer = "";

    ScaleApi(Path folder) throws IOException, GeneralSecurityException, InterruptedException {
        KeyStore store = makeKey(folder.resolve("api.p12"));
        Files.writeString(folder.resolve("token"), SECRET);
        Files.writeString(
                folder.resolve("ca.crt"),
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("api").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, SECRET.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/scale", exchange -> {
            try (exchange) {
                boolean allowed =
                        ("Bearer " + SECRET).equals(exchange.getRequestHeaders().getFirst("Authorization"));
                exchange.sendResponseHeaders(allowed ? 200 : 401, 0);
                exchange.getResponseBody().write(answer.getBytes(UTF_8));
            }
        });
        server.start();
    }

    private static KeyStore makeKey(Path file) throws IOException, GeneralSecurityException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of("-genkeypair -alias api -keyalg EC -dname CN=api -ext san=ip:127.0.0.1".split(" ", -1)));
        command.addAll(List.of("-storepass", SECRET, "-keystore", file.toString()));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        return KeyStore.getInstance(file.toFile(), SECRET.toCharArray());
    }

    String url() {
        return "https://127.0.0.1:" + server.getAddress().getPort() + "/scale";
    }

    void answerWith(String json) {
        answer = json;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
