package org.nonos.mesh.tests.runner;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Holds what the arguments of {@code ./mesh test} ask for.
 *
 * @param names holds simple names of classes and folders of modules; if it is empty, the whole tier runs
 * @param options are given to each JVM
 */
record Selection(Tier tier, boolean withLong, Set<String> names, List<String> options) {

    /** A test that is asked for by name runs whatever its tag, unless a tier is named too. */
    static Selection parse(String... arguments) {
        Optional<Tier> tier = Optional.empty();
        boolean withLong = true;
        Set<String> names = new LinkedHashSet<>();
        List<String> options = new ArrayList<>();
        for (String argument : arguments) {
            if (argument.startsWith("--tier=")) {
                tier = Optional.of(Tier.named(argument.substring("--tier=".length())));
            } else if (argument.equals("--without-long")) {
                withLong = false;
            } else if (argument.matches("-D(it\\.)?test=.*")) {
                names.addAll(List.of(argument.split("=", 2)[1].split(",")));
            } else if (argument.matches("-(D|X|agent).*")) {
                options.add(argument);
            } else if (argument.startsWith("-")) {
                throw new IllegalArgumentException(
                        "there is no option " + argument + "; ./mesh test --help lists them");
            } else {
                names.add(argument.replaceAll("^\\./|/$|^.*/(?=\\w+\\.java$)|\\.java$", ""));
            }
        }
        return new Selection(tier.orElse(names.isEmpty() ? Tier.QUICK : Tier.EVERYTHING), withLong, names, options);
    }

    /** The name of a module stands for its unit tests. */
    boolean includes(String module, String className) {
        return names.isEmpty()
                || names.contains(simpleName(className))
                || (names.contains(module) && !isAcceptance(className));
    }

    static boolean isAcceptance(String className) {
        return className.endsWith("IT");
    }

    static String simpleName(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
