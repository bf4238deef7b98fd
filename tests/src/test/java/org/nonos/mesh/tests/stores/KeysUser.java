package org.nonos.mesh.tests.stores;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.SecureRandom;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.nonos.mesh.gateway.service.web.AnswerTable;
import org.nonos.mesh.gateway.service.web.AnswerTableAccess;

/** Answers requests that have idempotency keys. */
final class KeysUser extends StoreUser {
    private AnswerTable table;
    private int keys;

    KeysUser(Device device) {
        super(device);
    }

    @Override
    String file() {
        return AnswerTable.FILE;
    }

    @Override
    void begin() {
        table = new AnswerTable(
                () -> store, new byte[32], new SecureRandom(), device.check(), AnswerTable.Limits.DEFAULTS);
    }

    /** A power cut may undo the newest answer, which is not synced. The key that follows it is, and so makes it durable. */
    @Override
    void work() {
        String key = "key " + ++keys;
        String answer = device.randomId().hex().repeat(1 + device.random.nextInt(40));
        AnswerTableAccess.answer(table, key, answer.getBytes(UTF_8));
        acknowledge(key, answer);
        AnswerTableAccess.answer(table, "after " + key, new byte[0]);
    }

    @Override
    Map<String, String> facts() {
        Map<String, String> found = new TreeMap<>();
        IntStream.rangeClosed(1, keys)
                .mapToObj(number -> "key " + number)
                .forEach(key -> AnswerTableAccess.earlierAnswer(table, key)
                        .ifPresent(answer -> found.put(key, new String(answer, UTF_8))));
        return found;
    }
}
