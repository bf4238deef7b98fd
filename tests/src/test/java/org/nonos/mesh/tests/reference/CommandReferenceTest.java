package org.nonos.mesh.tests.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.tests.reference.ReferencePage.code;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.MeshCtl;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;

/** Generates the index in docs/reference/cli.md, and commands.txt, from the model that also produces the help. */
class CommandReferenceTest {

    private final CommandSpec mesh = CommandSpec.create().name("mesh");

    CommandReferenceTest() {
        MeshCtl.COMMANDS.forEach(new CommandLine(mesh)::addSubcommand);
    }

    @Test
    void theIndexHasEveryCommand() throws IOException {
        ReferencePage page = ReferencePage.named("cli.md");
        page.replaceAfter(
                "<!-- tests/update-reference generates the rest of this page. -->",
                Stream.concat(Stream.of(""), subcommands(mesh).map(CommandReferenceTest::indexLine))
                        .toList());
        page.checkOrWrite();
    }

    private static String indexLine(CommandSpec command) {
        String verbs = subcommands(command).map(verb -> code(verb.name())).collect(Collectors.joining(", "));
        return "- " + code(command.name()) + (verbs.isEmpty() ? "" : ": " + verbs);
    }

    @Test
    void theSynopsesHaveEveryOption() throws IOException {
        ReferencePage page = ReferencePage.named("commands.txt");
        page.replaceAfter(
                "tests/update-reference generates everything below this line.",
                descendants(mesh)
                        .flatMap(command -> ("\n" + synopsis(command)).lines())
                        .map(String::stripTrailing)
                        .toList());
        page.checkOrWrite();
    }

    private static String synopsis(CommandSpec command) {
        return command.commandLine()
                .setUsageHelpWidth(100)
                .setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF))
                .getHelp()
                .synopsis(0);
    }

    @Test
    void everyArgumentAndOptionHasAHelpText() {
        assertThat(descendants(mesh).flatMap(command -> command.args().stream()))
                .filteredOn(argument -> !argument.hidden())
                .isNotEmpty()
                .allSatisfy(argument ->
                        assertThat(String.join("", argument.description())).isNotBlank());
    }

    private static Stream<CommandSpec> descendants(CommandSpec command) {
        return subcommands(command).flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    /** Sorts by name, because reflection returns the commands that are methods in no fixed order. */
    private static Stream<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().keySet().stream()
                .sorted()
                .map(name -> command.subcommands().get(name).getCommandSpec())
                .filter(subcommand -> !subcommand.usageMessage().hidden())
                .distinct();
    }
}
