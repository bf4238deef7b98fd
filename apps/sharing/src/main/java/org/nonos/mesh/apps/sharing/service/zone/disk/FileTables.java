package org.nonos.mesh.apps.sharing.service.zone.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.nonos.mesh.apps.sharing.zone.store.RowFormat;
import org.nonos.mesh.apps.sharing.zone.store.RowTable;
import org.nonos.mesh.kit.store.CopiedFile;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.SpareFile;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.kit.store.StoreTrouble;
import org.nonos.mesh.protocol.bound.BoundedMap;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;

/**
 * Tables with one file for each row: {@code format u8 ‖ nonce 12 ‖ AES-256-GCM}, with table and key as associated data. Unlike a
 * database, they leave no copy of a deleted key in a log or a free page.
 */
public final class FileTables implements RowTable.Source {
    private static final byte FORMAT = 1;
    private static final int NONCE_BYTES = 12;
    private static final int HEADER_BYTES = 1 + NONCE_BYTES;
    private static final int TAG_BYTES = 16;
    private static final int KEY_BYTES = 32;
    private static final int CACHED_ROWS = 32;
    private static final Pattern ROW_NAME = Pattern.compile("[0-9a-f]{64}");
    private static final String CONCEALED = ".row";
    private static final Pattern CONCEALED_NAME = Pattern.compile("([0-9a-f]{64})" + Pattern.quote(CONCEALED));

    private static final String COPIES = "copies";

    private final Path root;
    private final boolean irreplaceable;
    private final SecretKeySpec secret;
    private final SecureRandom random;
    private final Set<Path> damaged = ConcurrentHashMap.newKeySet();

    /** Opens tables whose rows peers can supply again. */
    public FileTables(Path root, byte[] secret, SecureRandom random) {
        this(root, secret, random, false);
    }

    /** Opens tables of keys and decisions in a folder of a layer. Each row gets a second copy, and may use the layer's spare room. */
    public static FileTables irreplaceable(Path root, byte[] secret, SecureRandom random) {
        return new FileTables(root, secret, random, true);
    }

    private FileTables(Path root, byte[] secret, SecureRandom random, boolean irreplaceable) {
        this.irreplaceable = irreplaceable;
        this.root = root;
        this.secret = new SecretKeySpec(secret, 0, KEY_BYTES, "AES");
        this.random = random;
    }

    @Override
    public <V> RowTable<V> open(String name, RowFormat<V> format) {
        return new FileTable<>(name, format, Optional.empty());
    }

    @Override
    public <V> RowTable<V> openConcealed(String name, RowFormat<V> format) {
        return new FileTable<>(name, format, Optional.of(new NameCipher(secret.getEncoded(), name)));
    }

    /** Returns the name of a row's file in a concealed table. */
    public String concealedName(String table, Bytes32 key) {
        return new NameCipher(secret.getEncoded(), table).conceal(key) + CONCEALED;
    }

    /** Returns the folders of the rows that could not be decrypted. Such a row counts as missing, and its file stays. */
    public List<Path> damagedFolders() {
        return damaged.stream()
                .map(file -> Objects.requireNonNull(file.getParent()))
                .distinct()
                .sorted()
                .toList();
    }

    private final class FileTable<V> implements RowTable<V> {
        private final String name;
        private final RowFormat<V> format;
        private final ZoneFolder folder;
        private final Optional<NameCipher> names;
        private final Set<Bytes32> keys = ConcurrentHashMap.newKeySet();
        private final Map<Bytes32, V> cached = new BoundedMap<>(CACHED_ROWS);

        FileTable(String name, RowFormat<V> format, Optional<NameCipher> names) {
            this.names = names;
            this.name = name;
            this.format = format;
            this.folder = new ZoneFolder(root.resolve(name));
            names.ifPresentOrElse(
                    cipher -> folder.recover(CONCEALED_NAME).forEach(row -> keys.add(cipher.reveal(row.group(1)))),
                    () -> folder.recover(ROW_NAME).forEach(row -> keys.add(ZoneFolder.hash(row.group()))));
        }

        private String fileOf(Bytes32 key) {
            return names.map(it -> it.conceal(key) + CONCEALED).orElseGet(key::hex);
        }

        @Override
        public synchronized Optional<V> get(Bytes32 key) {
            return keys.contains(key)
                    ? Optional.ofNullable(
                            cached.computeIfAbsent(key, _ -> read(key).orElse(null)))
                    : Optional.empty();
        }

        private Optional<V> read(Bytes32 key) {
            Path file = folder.resolve(fileOf(key));
            Optional<byte[]> stored;
            try {
                stored = irreplaceable
                        ? copied(key).read(it -> decrypt(it, key).isPresent())
                        : Optional.of(Files.readAllBytes(file));
            } catch (NoSuchFileException _) {
                stored = Optional.empty();
            } catch (IOException e) {
                throw folder.failure(e);
            }
            Optional<byte[]> plain = stored.flatMap(it -> decrypt(it, key));
            if (plain.isEmpty()) {
                damaged.add(file);
            }
            return plain.map(ByteReader::new).map(format.reader());
        }

        private Optional<byte[]> decrypt(byte[] stored, Bytes32 key) {
            try {
                return stored.length < HEADER_BYTES + TAG_BYTES || stored[0] != FORMAT
                        ? Optional.empty()
                        : Optional.of(cipher(Cipher.DECRYPT_MODE, stored, key)
                                .doFinal(stored, HEADER_BYTES, stored.length - HEADER_BYTES));
            } catch (GeneralSecurityException _) {
                return Optional.empty();
            }
        }

        private CopiedFile copied(Bytes32 key) {
            return new CopiedFile(
                    folder.resolve(fileOf(key)),
                    root.resolve(COPIES).resolve(name).resolve(fileOf(key)));
        }

        private void write(Bytes32 key, byte[] stored) {
            if (!irreplaceable) {
                DataFolder.replacePrivateFile(folder.resolve(fileOf(key)), stored);
                return;
            }
            try {
                copied(key).write(stored);
            } catch (StoreException e) {
                // A withdrawal replaces its zone's row, and must work on a full disk.
                if (e.trouble() != StoreTrouble.FULL
                        || !keys.contains(key)
                        || !new SpareFile(Objects.requireNonNull(root.getParent())).giveUp()) {
                    throw e;
                }
                write(key, stored);
            }
        }

        @Override
        public synchronized void put(Bytes32 key, V value) {
            ByteWriter plain = new ByteWriter();
            format.writer().accept(value, plain);
            byte[] header = new byte[HEADER_BYTES];
            random.nextBytes(header);
            header[0] = FORMAT;
            try {
                folder.create();
                write(
                        key,
                        new ByteWriter()
                                .bytes(header)
                                .bytes(cipher(Cipher.ENCRYPT_MODE, header, key).doFinal(plain.toArray()))
                                .toArray());
            } catch (IOException e) {
                throw folder.failure(e);
            } catch (StoreException e) {
                throw folder.failure(e.trouble());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("this JVM has no AES-GCM", e);
            }
            keys.add(key);
            cached.put(key, value);
            damaged.remove(folder.resolve(fileOf(key)));
        }

        private Cipher cipher(int mode, byte[] header, Bytes32 key) throws GeneralSecurityException {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, secret, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, header, 1, NONCE_BYTES));
            cipher.updateAAD((name + "/" + key.hex()).getBytes(UTF_8));
            return cipher;
        }

        @Override
        public synchronized void remove(Bytes32 key) {
            if (keys.contains(key)) {
                try {
                    copied(key).deleteCopy();
                    folder.delete(fileOf(key));
                    keys.remove(key);
                    cached.remove(key);
                    damaged.remove(folder.resolve(fileOf(key)));
                    DataFolder.syncFolder(folder.path());
                } catch (IOException e) {
                    throw folder.failure(e);
                }
            }
        }

        @Override
        public Set<Bytes32> keys() {
            return Collections.unmodifiableSet(keys);
        }
    }
}
