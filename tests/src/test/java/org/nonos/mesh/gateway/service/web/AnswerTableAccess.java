package org.nonos.mesh.gateway.service.web;

import java.util.Optional;

/** Lets a test in another package use an {@link AnswerTable} as the admin API does. */
public final class AnswerTableAccess {
    private AnswerTableAccess() {}

    public static void answer(AnswerTable table, String key, byte[] answer) {
        table.begin(table.key("", key), false);
        table.answered(table.key("", key), answer);
    }

    public static Optional<byte[]> earlierAnswer(AnswerTable table, String key) {
        AnswerTable.Earlier earlier = table.begin(table.key("", key), true);
        table.interrupted(table.key("", key));
        return earlier instanceof AnswerTable.Earlier.Answered(byte[] answer) ? Optional.of(answer) : Optional.empty();
    }
}
