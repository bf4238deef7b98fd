package org.nonos.mesh.zone.selection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Arrays;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AmbiguousFilesTest {
    private static final char[] PASSWORD = "not known to the filter".toCharArray();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | locales/de/credentials.json | {"password": "Passwort", "form": {"hint": "mindestens 8 Zeichen", "n": "{{count}}"}}
            true  | i18n/ja/wallet.json         | {"key": "\\u30d1\\u30b9", "title": "財布"}
            true  | credentials.json            | {"title": "Sign in", "password": "Password"}
            true  | credentials.json            | {}
            false | credentials.json            | {"title": "Our database", "password": "Swordfish"}
            false | credentials.json            | {"alice": "Swordfish"}
            false | credentials.json            | {"user": "bob", "password": "correct horse battery"}
            false | credentials.json            | bob:swordfish
            false | wallet.json                 | [12, 200, 7]
            false | locales/en/credentials.json | {"password": "hunter2"}
            false | locales/en/credentials.json | {"pin": "1234"}
            false | locales/en/credentials.json | {"header": "Bearer a1b2c3d4e5f6a1b2c3d4e5f6"}
            false | locales/en/credentials.json | {"url": "postgres://bob:swordfish@db/shop"}
            false | locales/en/wallet.json      | {"a": "one two three four five six seven eight nine ten eleven twelve"}
            false | .ssh/credentials.json       | {}
            false | .env                        | {}
            true  | node_modules/a/.npmrc       | package-lock=false
            true  | .npmrc                      | //registry.example/:_authToken=${NPM_TOKEN}
            false | node_modules/a/.npmrc       | //registry.example/:_authToken = abc
            false | .npmrc                      | ; _password=abc
            false | .npmrc                      | registry=https://bob:abc@registry.example/
            false | .npmrc                      | registry=https://registry.example/a1b2c3d4e5f6a1b2c3d4e5f6/
            false | a.p12                       | 0 is no key store
            """)
    void textIsJudgedByItsContent(boolean harmless, String location, String content) {
        assertThat(AmbiguousFiles.isPublic(location, content.getBytes(UTF_8))).isEqualTo(harmless);
    }

    @Test
    @Tag("slow")
    void aLongTextIsJudgedUpToTheLimit() {
        String text = "[\"" + "a\\n ".repeat(AmbiguousFiles.MAX_BYTES / 4 - 1) + "\"]";

        assertThat(AmbiguousFiles.isPublic("locales/logins.json", text.getBytes(UTF_8)))
                .isTrue();
        assertThat(AmbiguousFiles.isPublic("locales/logins.json", (text + " ").getBytes(UTF_8)))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "JCEKS", "PKCS12"})
    @Tag("slow")
    void aStoreIsPublicUntilItHasAKey(String type) throws Exception {
        KeyStore roots = KeyStore.getInstance(
                Path.of(System.getProperty("java.home"), "lib/security/cacerts").toFile(), (char[]) null);
        Certificate certificate = roots.getCertificate(roots.aliases().nextElement());
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setCertificateEntry("root", certificate);
        byte[] trusted = bytesOf(store);
        assertThat(AmbiguousFiles.isPublic("trust.jks", trusted)).isTrue();
        assertThat(AmbiguousFiles.isPublic("trust.jks", Arrays.copyOf(trusted, trusted.length + 1)))
                .isFalse();

        store.setKeyEntry(
                "own", KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate(), PASSWORD, new Certificate[] {
                    certificate
                });
        assertThat(AmbiguousFiles.isPublic("trust.jks", bytesOf(store))).isFalse();
        if (!type.equals("JKS")) {
            store.deleteEntry("own");
            store.setKeyEntry("shared", new SecretKeySpec(new byte[16], "AES"), PASSWORD, null);
            assertThat(AmbiguousFiles.isPublic("trust.jks", bytesOf(store))).isFalse();
        }
    }

    private static byte[] bytesOf(KeyStore store) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, PASSWORD);
        return bytes.toByteArray();
    }
}
