package org.nonos.mesh.gateway.service.web;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Adapts a refusal for a program that does not use the {@code mesh} command. Refusals are written once, with the command's options. Where a
 * request has a counterpart, they name it as in {@code --allow-older (allowOlder over REST)}. Other advice about an option follows the
 * cause, in a clause or sentence of its own.
 */
final class CommandAdvice {

    private static final Pattern COUNTERPART = Pattern.compile("--[a-z][a-z-]*(?: [^ ()]+)? \\(([^ ()]+) over REST\\)");
    private static final Pattern OPTION = Pattern.compile("(?<![^ ])--[a-z]");
    private static final Pattern OTHER_PROGRAM = Pattern.compile("\\b(tar|circom) --");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=\\.) ");
    private static final Pattern CLAUSE_START = Pattern.compile("(?=; |, or )");

    private CommandAdvice() {}

    /** The first clause says what is wrong, so it always stays. */
    static String removeFrom(String detail) {
        List<String> kept = new ArrayList<>();
        for (String sentence : SENTENCE_END.split(COUNTERPART.matcher(detail).replaceAll("$1"), -1)) {
            List<String> clauses = List.of(CLAUSE_START.split(sentence, -1));
            int plain = (int)
                    clauses.stream().takeWhile(clause -> !namesOption(clause)).count();
            int count = kept.isEmpty() ? Math.max(1, plain) : plain;
            if (count == clauses.size()) {
                kept.add(sentence);
            } else if (count > 0) {
                kept.add(String.join("", clauses.subList(0, count)) + ".");
            }
        }
        return String.join(" ", kept);
    }

    private static boolean namesOption(String clause) {
        return OPTION.matcher(clause).find() && !OTHER_PROGRAM.matcher(clause).find();
    }
}
