package org.nonos.mesh.gateway.service.web;

import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.gateway.event.SentKeys;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.store.Store;
import org.nonos.mesh.protocol.clock.ClockCheck;
import org.nonos.mesh.protocol.clock.StoreClock;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.protocol.wire.Hashes;

/**
 * Remembers on disk which idempotency keys have been used, and what their requests were answered. An answer can contain a link or a token,
 * so each is encrypted under the node's identity and its key, which is not stored. All calls block.
 */
public final class AnswerTable implements FindingSource, AutoCloseable {

    public static final String FILE = "idempotency.db";

    private static final String TABLE = "answer";
    /** A row has the number of a key's last write, which orders the keys whatever the clock says. A key without one is older than all others. */
    private static final String NUMBERS = "answer_number";

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    /** Beyond any of these, the oldest keys are forgotten. */
    public record Limits(int maxKeys, long maxBytes, long lifetimeMillis) {
        public static final Limits DEFAULTS = new Limits(SentKeys.MAX_KEYS, 64L << 20, SentKeys.LIFETIME_MILLIS);
    }

    /** Identifies one key of one caller. */
    record Key(Bytes32 id, Bytes32 cipherKey) {}

    /** Says what is known of a key. */
    sealed interface Earlier {
        /** The key is new, and now belongs to this request, which must end with {@code answered}, {@code refused} or {@code interrupted}. */
        record None() implements Earlier {}

        record Running() implements Earlier {}

        record Interrupted() implements Earlier {}

        record Answered(byte[] answer) implements Earlier {}
    }

    private record Row(long number, long atMillis, int bytes) {}

    private final Supplier<Store> opener;
    private final byte[] secret;
    private final SecureRandom random;
    private final ClockCheck check;
    private final Limits limits;

    /** The oldest row comes first. */
    private final SequencedMap<Bytes32, Row> rows = new LinkedHashMap<>();

    private final Set<Bytes32> running = new HashSet<>();
    private long totalBytes;
    private long nextNumber = 1;
    private volatile @Nullable Store store;
    private @Nullable StoreClock clock;

    /** @param opener is called at the first key, so a node whose clients send none has no such file */
    public AnswerTable(Supplier<Store> opener, byte[] secret, SecureRandom random, ClockCheck check, Limits limits) {
        this.opener = opener;
        this.secret = secret.clone();
        this.random = random;
        this.check = check;
        this.limits = limits;
    }

    Key key(String caller, String text) {
        byte[] name = new ByteWriter().bytes(secret).text(caller).text(text).toArray();
        return new Key(Hashes.domain("idempotency-id", name), Hashes.domain("idempotency-cipher", name));
    }

    /**
     * A new key is durable when this returns, so a crash cannot make its request run twice.
     *
     * @param repeatable whether the request's own transaction stores the key, so that nothing needs to be written before the answer
     */
    synchronized Earlier begin(Key key, boolean repeatable) {
        Store disk = store();
        if (running.contains(key.id())) {
            return new Earlier.Running();
        }
        Row row = rows.get(key.id());
        if (row != null && !isExpired(row, turnClock(check.read()))) {
            return disk.get(TABLE, key.id().toArray())
                    .flatMap(value -> open(key, value))
                    .<Earlier>map(Earlier.Answered::new)
                    .orElseGet(Earlier.Interrupted::new);
        }
        if (!repeatable) {
            put(key, new byte[0], disk::commit);
        }
        running.add(key.id());
        return new Earlier.None();
    }

    /** If a power cut undoes this, the request counts as interrupted. */
    synchronized void answered(Key key, byte[] answer) {
        running.remove(key.id());
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        byte[] sealed = crypt(Cipher.ENCRYPT_MODE, key, nonce, answer).orElseThrow();
        put(key, new ByteWriter().bytes(nonce).bytes(sealed).toArray(), store()::commitUnsynced);
    }

    /** Frees the key of a request that has created nothing. */
    synchronized void refused(Key key) {
        running.remove(key.id());
        forget(key.id());
        store().commitUnsynced(deletions(key.id()).toList());
    }

    /** Keeps the key of a request that may have created something. */
    synchronized void interrupted(Key key) {
        running.remove(key.id());
    }

    /** Writes {@code time i64 | sealed answer}, and deletes the rows for which that leaves no room. */
    private void put(Key key, byte[] sealed, Consumer<List<Write>> commit) {
        Clocks now = check.read();
        StoreClock ages = turnClock(now);
        Row added = new Row(nextNumber++, now.wallMillis(), Long.BYTES + sealed.length);
        Row replaced = rows.get(key.id());
        int keys = rows.size() + (replaced == null ? 1 : 0);
        long bytes = totalBytes + added.bytes() - (replaced == null ? 0 : replaced.bytes());
        List<Bytes32> evicted = new ArrayList<>();
        for (Map.Entry<Bytes32, Row> oldest : rows.entrySet()) {
            if (keys <= limits.maxKeys() && bytes <= limits.maxBytes() && !isExpired(oldest.getValue(), ages)) {
                break;
            }
            if (!oldest.getKey().equals(key.id())) {
                evicted.add(oldest.getKey());
                keys--;
                bytes -= oldest.getValue().bytes();
            }
        }
        List<Write> writes = new ArrayList<>();
        evicted.stream().flatMap(AnswerTable::deletions).forEach(writes::add);
        byte[] id = key.id().toArray();
        writes.add(Write.put(
                TABLE, id, new ByteWriter().i64(added.atMillis()).bytes(sealed).toArray()));
        writes.add(Write.put(NUMBERS, id, new ByteWriter().i64(added.number()).toArray()));
        ages.save(writes);
        try {
            commit.accept(writes);
        } catch (RuntimeException e) {
            ages.saveFailed();
            throw e;
        }
        evicted.forEach(this::forget);
        remember(key.id(), added);
    }

    private static Stream<Write> deletions(Bytes32 id) {
        return Stream.of(Write.delete(TABLE, id.toArray()), Write.delete(NUMBERS, id.toArray()));
    }

    private StoreClock turnClock(Clocks now) {
        if (clock == null) {
            clock = new StoreClock(store(), check::confirms);
            nextNumber = Math.max(nextNumber, clock.lowestNextPosition());
        }
        clock.turnTo(now, nextNumber);
        return clock;
    }

    private boolean isExpired(Row row, StoreClock ages) {
        return ages.ageMillis(row.number(), row.atMillis()) >= limits.lifetimeMillis();
    }

    private void remember(Bytes32 id, Row row) {
        forget(id);
        rows.put(id, row);
        totalBytes += row.bytes();
    }

    private void forget(Bytes32 id) {
        Row row = rows.remove(id);
        totalBytes -= row == null ? 0 : row.bytes();
    }

    private Store store() {
        if (store == null) {
            Store opened = opener.get();
            Map<Bytes32, Long> numbers = new HashMap<>();
            opened.scan(NUMBERS, (id, value) -> {
                if (id.length == Bytes32.LENGTH) {
                    numbers.put(Bytes32.of(id), new ByteReader(value).i64());
                }
            });
            Map<Bytes32, Row> found = new HashMap<>();
            opened.scan(TABLE, (id, value) -> {
                if (id.length == Bytes32.LENGTH) {
                    long number = numbers.getOrDefault(Bytes32.of(id), 0L);
                    nextNumber = Math.max(nextNumber, number + 1);
                    found.put(Bytes32.of(id), new Row(number, new ByteReader(value).i64(), value.length));
                }
            });
            found.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue(
                            Comparator.comparingLong(Row::number).thenComparingLong(Row::atMillis)))
                    .forEach(it -> remember(it.getKey(), it.getValue()));
            store = opened;
        }
        return store;
    }

    private static Optional<byte[]> open(Key key, byte[] value) {
        int start = Long.BYTES + NONCE_BYTES;
        return value.length < start + TAG_BITS / Byte.SIZE
                ? Optional.empty()
                : crypt(
                        Cipher.DECRYPT_MODE,
                        key,
                        Arrays.copyOfRange(value, Long.BYTES, start),
                        Arrays.copyOfRange(value, start, value.length));
    }

    private static Optional<byte[]> crypt(int mode, Key key, byte[] nonce, byte[] input) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(
                    mode, new SecretKeySpec(key.cipherKey().toArray(), "AES"), new GCMParameterSpec(TAG_BITS, nonce));
            return Optional.of(cipher.doFinal(input));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java cannot do AES-GCM", e);
        }
    }

    @Override
    public void refresh(Findings findings) {
        Optional.ofNullable(store)
                .flatMap(Store::lastDamage)
                .ifPresent(it -> it.show(findings, "GATEWAY-KEYS-STORE-MENDED", "The store of idempotency keys"));
    }

    @Override
    public synchronized void close() {
        if (store != null) {
            store.close();
        }
    }
}
