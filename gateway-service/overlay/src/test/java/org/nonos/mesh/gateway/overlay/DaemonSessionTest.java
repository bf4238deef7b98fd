package org.nonos.mesh.gateway.overlay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.protocol.discovery.OverlayEndpoint;
import org.nonos.mesh.protocol.identity.IdentityKey;

/** Against a daemon's answers, which come one byte at a time. */
class DaemonSessionTest {

    private static final OverlayEndpoint.Network TOR = OverlayEndpoint.Network.TOR;
    private static final IdentityKey IDENTITY = new IdentityKey(new byte[32]);
    private static final DaemonSession.Service SERVICE =
            new DaemonSession.Service(new OnionKey(IDENTITY, TOR, ""), 40_511, 5_000, true);
    private static final String PASSWORD = "250-PROTOCOLINFO 1\r\n250-AUTH METHODS=HASHEDPASSWORD\r\n250 OK\r\n";

    private static final class Daemon implements ControlWire {
        final Deque<String> answers = new ArrayDeque<>();
        final List<String> commands = new ArrayList<>();
        final StringBuilder said = new StringBuilder();

        Daemon(List<String> answers) {
            this.answers.addAll(answers);
        }

        @Override
        public byte[] read(long waitMillis) {
            byte[] next = said.substring(0, Math.min(1, said.length())).getBytes(StandardCharsets.US_ASCII);
            said.delete(0, 1);
            return next;
        }

        @Override
        public void write(byte[] bytes) throws IOException {
            commands.add(new String(bytes, StandardCharsets.US_ASCII).strip());
            if (answers.isEmpty()) {
                throw new EOFException("gone");
            }
            said.append(answers.remove());
        }

        @Override
        public byte[] file(String path, int mostBytes) throws IOException {
            if (!path.equals("/cookie")) {
                throw new AccessDeniedException(path);
            }
            return new byte[32];
        }
    }

    private static String name(String suffix) {
        return new OverlayEndpoint(TOR, SERVICE.key().publicKey(), 1).name(suffix);
    }

    private static List<String> dialogue(String suffix) {
        return List.of(
                PASSWORD,
                "250 OK\r\n",
                "250-version=0.4.9.11\r\n250 OK\r\n",
                "250-net/listeners/socks=\"unix:/run/tor/socks\" \"192.168.1.5:9100\" \"127.0.0.1:9050\"\r\n250 OK\r\n",
                "250 OK\r\n",
                "513 Invalid argument\r\n",
                "650 HS_DESC CREATED x\r\n250-ServiceID=" + name(suffix) + "\r\n250 OK\r\n");
    }

    private static DaemonSession session(Daemon daemon, OverlayEndpoint.Network network) throws IOException {
        DaemonSession session = new DaemonSession(daemon, network, new byte[] {'p'}, new Random(1));
        session.keep(List.of(SERVICE), 1, 0);
        return session;
    }

    @Test
    void aServiceCountsAsPublishedOnlyAfterItsDescriptorWasUploaded() throws IOException {
        Daemon daemon = new Daemon(dialogue("onion"));
        DaemonSession session = session(daemon, TOR);
        assertThat(session.daemon())
                .isEqualTo(new DaemonSession.Daemon("0.4.9.11", List.of("192.168.1.5:9100", "127.0.0.1:9050"), false));
        assertThat(daemon.commands).contains("AUTHENTICATE 70");
        assertThat(daemon.commands.getLast()).endsWith("MaxStreams=1 Port=40511,127.0.0.1:5000");
        assertThat(session.isPublished(SERVICE, 999_999)).isFalse();
        daemon.said.append("650 HS_DESC UPLOADED " + name("onion") + " UNKNOWN $AA~n\r\n");
        while (!daemon.said.isEmpty()) {
            session.keep(List.of(SERVICE), 1, 100);
        }
        assertThat(session.isPublished(SERVICE, 100)).isFalse();
        assertThat(session.isPublished(SERVICE, 100 + DaemonSession.SETTLE_MILLIS))
                .isTrue();
        daemon.answers.add("250 OK\r\n");
        session.keep(List.of(), 1, 999_999);
        assertThat(daemon.commands.getLast()).isEqualTo("DEL_ONION " + name("onion"));
        assertThat(session.isPublished(SERVICE, 999_999)).isFalse();
    }

    @Test
    void addressesAreSpelledAsTheDaemonSpellsThemAndTheOtherNetworksDaemonIsRefused() throws IOException {
        for (String suffix : List.of("anon", "anyone")) {
            assertThat(session(new Daemon(dialogue(suffix)), OverlayEndpoint.Network.ANYONE)
                            .host(SERVICE.key().publicKey()))
                    .isEqualTo(name(suffix) + "." + suffix);
            assertThatThrownBy(() -> session(new Daemon(dialogue(suffix)), TOR)).hasMessageContaining("other network");
        }
    }

    @Test
    void aDaemonThatGoesOrTalksNonsenseAtAnyStepEndsTheSession() {
        List<String> dialogue = dialogue("onion");
        for (int step = 0; step < dialogue.size(); step++) {
            for (String instead : List.of(
                    "",
                    "HTTP/1.0 501 Tor is not an HTTP Proxy\r\n",
                    "250-x\r\n".repeat(2_000),
                    "x".repeat(5_000),
                    "550 No\r\n")) {
                Daemon daemon = new Daemon(dialogue.subList(0, step));
                daemon.answers.add(instead);
                assertThatThrownBy(() -> session(daemon, TOR)).isInstanceOf(IOException.class);
            }
        }
    }

    @Test
    void whoDoesNotKnowTheCookieGetsNeitherProofNorKey() {
        Daemon impostor = new Daemon(List.of(
                "250-AUTH METHODS=COOKIE,SAFECOOKIE COOKIEFILE=\"/cookie\"\r\n250 OK\r\n",
                "250 AUTHCHALLENGE SERVERHASH=" + "0".repeat(64) + " SERVERNONCE=" + "0".repeat(64) + "\r\n"));
        assertThatThrownBy(() -> session(impostor, TOR))
                .hasMessageContaining("could not prove that it knows the cookie");
        assertThat(impostor.commands).hasSize(2);
    }

    @Test
    void aControlPortWithoutAuthenticationIsNoticed() throws IOException {
        Daemon daemon = new Daemon(dialogue("onion"));
        daemon.answers.addFirst(daemon.answers.remove().replace("HASHEDPASSWORD", "NULL"));
        assertThat(session(daemon, TOR).daemon().open()).isTrue();
    }

    @Test
    void twoFailedChecksInARowRenewTheService() {
        SelfCheck check = new SelfCheck(0);
        assertThat(check.isDue(SelfCheck.EVERY_MILLIS - 1)).isFalse();
        assertThat(Stream.of(false, true, false, false).map(reached -> check.ended(reached, 0)))
                .containsExactly(false, false, false, true);
        assertThat(check.isFailing()).isTrue();
        assertThat(check.isDue(SelfCheck.AGAIN_MILLIS)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"TOR, debian-tor", "ANYONE, debian-anon"})
    void anUnreadableCookieNamesTheDaemonsGroup(OverlayEndpoint.Network network, String group) {
        Daemon daemon = new Daemon(List.of("250-AUTH METHODS=SAFECOOKIE COOKIEFILE=\"/unreadable\"\r\n250 OK\r\n"));
        assertThatThrownBy(() -> session(daemon, network)).hasMessageContaining(group);
    }

    @Test
    void aRefusalHasTheDaemonsExplanationButNoKey() {
        Daemon daemon = new Daemon(dialogue("onion").subList(0, 6));
        daemon.answers.add(
                "512 Bad arguments to ADD_ONION: ED25519-V3:" + SERVICE.key().secret() + "\r\n");
        assertThatThrownBy(() -> session(daemon, TOR))
                .hasMessage("it refuses ADD_ONION with status 512 (Bad arguments to ADD_ONION: ED25519-V3:...)");
    }
}
