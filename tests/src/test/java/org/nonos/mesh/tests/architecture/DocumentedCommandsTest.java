package org.nonos.mesh.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.MeshCtl;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks the commands that the manual mentions, including those that {@code tests/manual/run} cannot run. */
@Tag("slow")
class DocumentedCommandsTest {

    private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`]+`");
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?:^|`|\\$ |\\./|exec (?:-T )?gateway |-- )mesh ([a-z][^`#|;&)\\n]*)");
    private static final Set<String> LAUNCHER_COMMANDS = Set.of("build", "test", "prepare", "package", "ctl", "help");

    private final CommandSpec mesh = CommandSpec.create();

    DocumentedCommandsTest() {
        CommandLine line = new CommandLine(mesh);
        MeshCtl.COMMANDS.forEach(line::addSubcommand);
    }

    @Test
    void everyCommandAndOptionInTheManualExists() {
        List<Path> pages = SourceTree.files(path -> SourceTree.ROOT
                .relativize(path)
                .toString()
                .matches("(README|SECURITY|docs/(guides/|reference/(?!cli))?[^/]+)\\.md"));
        assertThat(pages)
                .isNotEmpty()
                .allSatisfy(
                        page -> assertThat(unknownWords(SourceTree.read(page))).isEmpty());
    }

    @Test
    void anUnknownCommandOrOptionIsNoticed() {
        String page = "`mesh shar x`, `mesh zone lst` and\n```sh\n./mesh share x --as y --wach # --fine\n```";
        assertThat(unknownWords(page)).containsExactly("shar", "lst", "--wach");
    }

    private List<String> unknownWords(String page) {
        return CODE.matcher(page)
                .results()
                .filter(code -> !code.group().startsWith("```") || code.group().startsWith("```sh"))
                .flatMap(code -> COMMAND.matcher(code.group()).results())
                .map(command -> List.of(command.group(1).strip().split(" +")))
                .filter(words -> !LAUNCHER_COMMANDS.contains(words.getFirst()))
                .flatMap(this::unknownIn)
                .toList();
    }

    private Stream<String> unknownIn(List<String> words) {
        List<String> unknown = new ArrayList<>();
        CommandSpec command = mesh;
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            CommandLine subcommand = command.subcommands().get(word);
            if (subcommand != null) {
                command = subcommand.getCommandSpec();
            } else if (word.matches("--?[a-z].*")) {
                if (!hasOption(command, word.split("=", -1)[0])) {
                    unknown.add(word);
                }
            } else if (i < 2 && command.positionalParameters().isEmpty()) {
                return Stream.of(word);
            }
        }
        return unknown.stream();
    }

    private static boolean hasOption(CommandSpec command, String name) {
        return command.optionsMap().containsKey(name)
                || command.negatedOptionsMap().containsKey(name);
    }
}
