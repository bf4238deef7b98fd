package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.command.share.NameCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class HelpTest {

    private static final List<String> VISIBLE = MeshCtl.COMMANDS.stream()
            .map(command -> command.getAnnotation(Command.class))
            .filter(command -> !command.hidden())
            .map(Command::name)
            .toList();

    @Test
    void everyVisibleCommandIsListedOnceAndShippingComesFirst() {
        String help = Ran.of("--help").out();

        assertThat(help.lines()
                        .filter(line -> line.matches("  [a-z].*"))
                        .map(line -> line.strip().split(" ", 2)[0]))
                .doesNotHaveDuplicates()
                .containsExactlyElementsOf(VISIBLE);
        assertThat(help)
                .containsSubsequence(
                        "\nShips a folder to your servers",
                        "\nShipping a folder to servers:\n  capsule ",
                        "\n  follow ",
                        "\n  rollout ",
                        "\n  seed ",
                        "\n  up ",
                        "\n  share ",
                        "\nOther nodes:\n",
                        "\n  peers ");
    }

    @Test
    void everyExitStatusIsListed() throws IllegalAccessException {
        String help = Ran.of("--help").out();

        for (Field status : ExitCode.class.getFields()) {
            assertThat(help).as(status.getName()).contains("\n  " + status.getInt(null) + " ");
        }
    }

    @Test
    void theOpeningExampleParses() {
        CommandLine mesh = new CommandLine(CommandLine.Model.CommandSpec.create());
        CommandGroup.ALL.getFirst().commands().forEach(mesh::addSubcommand);
        mesh.addSubcommand(NameCommand.class);

        assertThat(Ran.of("--help").out().lines().filter(line -> line.contains("$ ")))
                .hasSize(3)
                .allSatisfy(line -> mesh.parseArgs(line.split(" mesh ", 2)[1].split(" ")));
    }

    @Test
    void manualAndCompletionKnowEveryCommand() {
        String manual = Ran.of("manual").out().replace("\\-", "-");
        String completion = Ran.of("generate-completion").out();

        for (String name : VISIBLE) {
            assertThat(manual).contains("Usage: mesh " + name);
            assertThat(completion).contains("_picocli_mesh_" + name.replace("-", ""));
        }
        assertThat(manual).contains("Usage: mesh capsule fetch", "--legs");
    }

    @Test
    void everydayCommandsShowAnExample() {
        for (String name : List.of("up", "share", "get", "open", "follow", "withdraw", "status", "page")) {
            assertThat(Ran.of(name, "--help").out()).containsSubsequence("\nExample", "\n  mesh " + name);
        }
    }

    @Test
    void everyExampleParses() {
        for (Class<?> command : MeshCtl.COMMANDS) {
            for (String line : command.getAnnotation(Command.class).footer()) {
                if (line.startsWith("  mesh ")) {
                    String[] words = Stream.of(line.strip().split(" +")).skip(2).toArray(String[]::new);
                    assertThat(new CommandLine(command).parseArgs(words).unmatched())
                            .as(line)
                            .isEmpty();
                }
            }
        }
    }
}
