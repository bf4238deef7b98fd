package org.nonos.mesh.tests.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Holds what the arguments of {@code ./mesh test} ask for.
 *
 * @param names holds simple names of classes and folders of modules; if it is empty, the whole tier runs
 * @param options are given to each JVM
 */
record Selection(Tier tier, boolean withLong, Set<String> names, List<String> options) {

    /** A test that is asked for by name runs whatever its tag, unless a tier is named too. */
    static Selection parse(Path root, String... arguments) {
        Optional<Tier> tier = Optional.empty();
        boolean withLong = true;
        Set<String> names = new LinkedHashSet<>();
        List<String> options = new ArrayList<>();
        for (Iterator<String> rest = List.of(arguments).iterator(); rest.hasNext(); ) {
            String argument = rest.next().replaceFirst("^-D(it\\.)?test=", "");
            if (argument.equals("--tier")) {
                tier = Optional.of(Tier.named(rest.hasNext() ? rest.next() : ""));
            } else if (argument.startsWith("--tier=")) {
                tier = Optional.of(Tier.named(argument.substring("--tier=".length())));
            } else if (argument.equals("--without-long")) {
                withLong = false;
            } else if (argument.matches("-(D|X|agent).*")) {
                options.add(argument);
            } else if (argument.startsWith("-")) {
                throw new IllegalArgumentException(
                        "there is no option " + argument + "; ./mesh test --help lists them");
            } else {
                Stream.of(argument.split(",")).forEach(typed -> names.add(nameOf(root, typed.strip())));
            }
        }
        return new Selection(tier.orElse(names.isEmpty() ? Tier.QUICK : Tier.EVERYTHING), withLong, names, options);
    }

    /** A module's folder may be relative to the working directory or to the repository. A class may come with its package or its path. */
    private static String nameOf(Path root, String typed) {
        if (typed.contains("#")) {
            throw new IllegalArgumentException(
                    "only whole classes run here; leave out the method, or run mvn test -Dsurefire.failIfNoSpecifiedTests=false '-Dtest="
                            + typed + "'");
        }
        return Stream.of(Path.of(typed).toAbsolutePath(), root.resolve(typed))
                .filter(folder -> Files.exists(folder.resolve("pom.xml")))
                .map(folder -> root.relativize(folder.normalize()).toString())
                .findFirst()
                .orElse(typed.replaceFirst("^.*?(\\w+(?:Test|IT))(?:\\.java)?$", "$1"));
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
