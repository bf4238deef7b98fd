package org.nonos.mesh.tests.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nonos.mesh.tests.reference.ReferencePage.code;
import static org.nonos.mesh.tests.reference.ReferencePage.row;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.MeshCtl;
import org.nonos.mesh.ctl.option.NodeOptions;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the commands and options in docs/reference/cli.md from the model that also produces the help. */
class CommandReferenceTest {

    private static final String MARKER =
            "<!-- tests/update-reference generates the rest of this page from the commands' help texts. -->";

    private final List<String> commonOptions = argumentRows(CommandSpec.forAnnotatedObject(new NodeOptions()));
    private final List<String> lines = new ArrayList<>();

    @Test
    void thePageHasEveryCommandAndOption() throws IOException {
        CommandLine mesh = new CommandLine(CommandSpec.create().name("mesh"));
        MeshCtl.COMMANDS.forEach(mesh::addSubcommand);
        List<CommandSpec> commands = subcommands(mesh.getCommandSpec());

        addParagraph("## Common options");
        addParagraph("Most commands that talk to a node accept these options.");
        addTable("option", commonOptions);
        addParagraph("## All commands");
        addTable(
                "command", commands.stream().map(CommandReferenceTest::indexRow).toList());
        commands.forEach(this::addCommand);

        ReferencePage page = ReferencePage.named("cli.md");
        page.replaceAfter(MARKER, lines);
        page.checkOrWrite();
    }

    private void addCommand(CommandSpec command) {
        addParagraph("### " + command.qualifiedName());
        addParagraph(markdown(command.usageMessage().description()));
        String synopsis = command.commandLine()
                .setUsageHelpWidth(100)
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .getHelp()
                .synopsis(0);
        String footer = String.join("\n", command.usageMessage().footer());
        String examples = (command.usageMessage().footerHeading() + footer).replace("%n", "\n");
        addParagraph("```text\n" + (synopsis + examples).strip() + "\n```");

        List<String> rows = new ArrayList<>(argumentRows(command));
        if (rows.containsAll(commonOptions)) {
            rows.removeAll(commonOptions);
        }
        if (!rows.isEmpty()) {
            addTable("argument or option", rows);
        }
        subcommands(command).forEach(this::addCommand);
    }

    private void addParagraph(String text) {
        lines.add("");
        text.lines().map(String::stripTrailing).forEach(lines::add);
    }

    private void addTable(String title, List<String> rows) {
        addParagraph(row(List.of(title, "description")) + "\n|---|---|");
        lines.addAll(rows);
    }

    /** Sorts by name, because reflection returns the commands that are methods in no fixed order. */
    private static List<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().keySet().stream()
                .sorted()
                .map(name -> command.subcommands().get(name).getCommandSpec())
                .filter(subcommand -> !subcommand.usageMessage().hidden())
                .distinct()
                .toList();
    }

    private static String indexRow(CommandSpec command) {
        String link = "[" + code(command.qualifiedName()) + "](#" + command.qualifiedName("-") + ")";
        return row(List.of(link, markdown(command.usageMessage().description()[0])));
    }

    private static List<String> argumentRows(CommandSpec command) {
        Stream<OptionSpec> options = command.options().stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp())
                .sorted(Comparator.comparing(OptionSpec::longestName));
        return Stream.<ArgSpec>concat(command.positionalParameters().stream(), options)
                .filter(argument -> !argument.hidden())
                .map(argument -> row(List.of(code(name(argument)), description(argument))))
                .toList();
    }

    private static String name(ArgSpec argument) {
        if (!(argument instanceof OptionSpec option)) {
            return argument.paramLabel();
        }
        String names = String.join(", ", option.names());
        return (option.negatable() ? names.replace("--", "--[no-]") : names)
                + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
    }

    private static String description(ArgSpec argument) {
        String text = String.join(" ", argument.description());
        assertThat(text).as("the help text of %s", argument).isNotBlank();
        // The help shows the current user's data folder, but the page must be the same on every machine.
        if (argument instanceof OptionSpec option && option.longestName().equals("--data")) {
            text = text.replace(
                    "default: " + option.defaultValue(), "default: `MESH_DATA_DIR`, or else `~/.nonos-mesh`");
        }
        return markdown(text);
    }

    private static String markdown(String... help) {
        return String.join(" ", help)
                .replace("%n", " ")
                .replace("%%", "%")
                .replaceAll("(?<=[ (])--[a-z][a-z0-9-]*", "`$0`")
                .replaceAll("\\s+", " ")
                .strip();
    }
}
