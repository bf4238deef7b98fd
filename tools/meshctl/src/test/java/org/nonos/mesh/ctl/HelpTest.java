package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;

class HelpTest {

    private static final List<String> VISIBLE = MeshCtl.COMMANDS.stream()
            .map(command -> command.getAnnotation(Command.class))
            .filter(command -> !command.hidden())
            .map(Command::name)
            .toList();

    @Test
    void everyVisibleCommandIsListedOnceAndEverydayOnesComeFirst() {
        String help = Ran.of("--help").out();

        assertThat(help.lines()
                        .filter(line -> line.matches("  [a-z].*"))
                        .map(line -> line.strip().split(" ", 2)[0]))
                .doesNotHaveDuplicates()
                .containsExactlyElementsOf(VISIBLE);
        assertThat(help).containsSubsequence("\nEveryday:\n  up ", "\n  share ", "\nOther nodes:\n", "\n  peers ");
    }

    @Test
    void manualAndCompletionKnowEveryCommand() {
        String manual = Ran.of("manual").out().replace("\\-", "-");
        String completion = Ran.of("generate-completion").out();

        for (String name : VISIBLE) {
            assertThat(manual).contains("Usage: mesh " + name);
            assertThat(completion).contains("_picocli_mesh_" + name.replace("-", ""));
        }
    }

    @Test
    void everydayCommandsShowAnExample() {
        for (Class<?> command : CommandGroup.ALL.getFirst().commands()) {
            String name = command.getAnnotation(Command.class).name();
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
