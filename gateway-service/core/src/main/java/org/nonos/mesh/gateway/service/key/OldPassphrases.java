package org.nonos.mesh.gateway.service.key;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.identity.Passphrase;
import org.nonos.mesh.gateway.identity.SealedSeed;
import org.nonos.mesh.gateway.service.migration.GatewayData;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.platform.migration.Migration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encrypts an identity key again if only an earlier reading of its passphrase file opens it.
 *
 * <p>Release 0.1.0 kept a byte-order mark, and read every byte that is not UTF-8 as U+FFFD, so that different passphrases opened one key.
 * Such a key is sealed for the file's text. If the file is in a code page, its text is unknown, so the key is sealed for its bytes until the
 * operator saves it as UTF-8.
 *
 * @param passphraseFile is the operator's own, if there is one
 */
record OldPassphrases(@Nullable Path passphraseFile, SecureRandom random) implements Migration<GatewayData> {

    private static final Logger LOG = LoggerFactory.getLogger(OldPassphrases.class);

    /** These are the code pages of Windows, and KOI8-R of older Unix systems. */
    private static final List<String> CODE_PAGES = List.of(
            "windows-1252",
            "windows-1250",
            "windows-1251",
            "KOI8-R",
            "windows-1253",
            "windows-1254",
            "windows-1255",
            "windows-1256",
            "windows-1257",
            "windows-1258",
            "windows-31j",
            "GBK",
            "x-windows-949",
            "x-windows-950");

    @Override
    public int format() {
        return 6;
    }

    @Override
    public void apply(GatewayData data) throws IOException {
        Path key = data.folder().resolve(IdentityCustody.KEY_FILE);
        if (Files.notExists(key)) {
            return;
        }
        DataFolder.refuseOpenPermissions(key);
        List<Path> files = Stream.of(passphraseFile, data.folder().resolve(IdentityCustody.OWN_PASSPHRASE_FILE))
                .filter(Objects::nonNull)
                .filter(Files::exists)
                .toList();
        for (Path file : files) {
            try (Passphrase passphrase = PassphraseFile.read(file)) {
                convert(key, file, passphrase, random);
            }
        }
        // A wrong passphrase must fail this step, because the step would not run again for the right one.
        var _ = data.key().get();
    }

    /** Changes nothing unless an earlier reading opens the key. The key's authentication tag shows which reading is right. */
    static void convert(Path key, Path passphraseFile, Passphrase passphrase, SecureRandom random) throws IOException {
        SealedSeed sealed = IdentityCustody.closed(key);
        byte[] text = passphrase.text().asOptional().orElse(new byte[0]);
        if (sealed.secret() == SealedSeed.Secret.TEXT && Arrays.equals(text, passphrase.bytes())) {
            // Every release read plain UTF-8 alike, so no String needs to hold this passphrase.
            return;
        }
        Stream<byte[]> readings = sealed.secret() == SealedSeed.Secret.TEXT
                ? Stream.of(new String(passphrase.bytes(), UTF_8).getBytes(UTF_8))
                : inCodePages(new String(text, UTF_8));
        Optional<byte[]> seed = readings.flatMap(it -> sealed.open(it).stream()).findFirst();
        if (seed.isPresent()) {
            IdentityCustody.seal(key, seed.get(), passphrase, SealedSeed::seal, random);
            Arrays.fill(seed.get(), (byte) 0);
            LOG.warn(
                    "{} has been encrypted again, so that only the passphrase in {} opens it; delete its"
                            + " older copies, because other passphrases may open them",
                    key,
                    passphraseFile);
        }
    }

    private static Stream<byte[]> inCodePages(String text) {
        return CODE_PAGES.stream()
                .filter(Charset::isSupported)
                .map(Charset::forName)
                .filter(it -> it.newEncoder().canEncode(text))
                .map(text::getBytes);
    }
}
