package org.nonos.mesh.ctl.publish;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.nonos.mesh.ctl.file.SqliteDriver;

/** Runs a program in another process that uses a database as an application would. Each line of its input is a command. */
final class DatabaseWriter implements AutoCloseable {
    /** This command commits transactions without end. Each moves one unit between two tables, whose pages lie far apart. */
    static final String TRANSFER_FOREVER = "transfer";

    /** This command takes the lock that other kinds of databases hold on a file. */
    static final String LOCK = "lock ";

    private final Process process;
    private final BufferedReader answers;

    DatabaseWriter(Path database) throws IOException {
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        DatabaseWriter.class.getName(),
                        database.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        answers = process.inputReader(UTF_8);
    }

    DatabaseWriter run(String command) throws IOException {
        process.outputWriter(UTF_8).append(command).append('\n').flush();
        assertThat(answers.readLine()).isEqualTo("done");
        return this;
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Lets the program close its database. */
    void finish() throws IOException {
        process.getOutputStream().close();
        assertThat(process.onExit().join().exitValue()).isZero();
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }

    public static void main(String[] arguments) throws IOException, SQLException, InterruptedException {
        SqliteDriver.load();
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        List<FileLock> locks = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:sqlite:" + Path.of(arguments[0]).toUri());
                Statement sql = connection.createStatement()) {
            for (String command = commands.readLine(); command != null; command = commands.readLine()) {
                if (command.startsWith(LOCK)) {
                    locks.add(FileChannel.open(Path.of(command.substring(LOCK.length())), StandardOpenOption.WRITE)
                            .lock());
                } else if (!command.equals(TRANSFER_FOREVER)) {
                    sql.executeUpdate(command);
                }
                System.out.println("done");
                while (command.equals(TRANSFER_FOREVER)
                        && ProcessHandle.current()
                                .parent()
                                .filter(it -> it.pid() != 1)
                                .isPresent()) {
                    sql.executeUpdate("begin immediate; update head set n = n - 1; update tail set n = n + 1; commit");
                    Thread.sleep(5);
                }
            }
        }
        for (FileLock lock : locks) {
            lock.channel().close();
        }
    }
}
