package org.nonos.mesh.ctl.command.share;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.Target;
import org.nonos.mesh.ctl.option.NodeOptions;
import org.nonos.mesh.ctl.view.ProgressBar;
import org.nonos.mesh.install.Destination;
import tools.jackson.databind.node.ObjectNode;

/** The output options of {@code get}, for zones and capsules alike. */
final class GetOutput {

    private final @Nullable Path output;
    private final boolean force;
    private final boolean unpack;
    private final NodeOptions node;

    /** Writes content. */
    @FunctionalInterface
    interface Saver {
        void save(Target target, ProgressBar progress) throws IOException;
    }

    GetOutput(@Nullable Path output, boolean force, boolean unpack, NodeOptions node) throws IOException {
        this.output = output;
        this.force = force;
        this.unpack = unpack;
        this.node = node;
        if (unpack && isStream()) {
            throw new CtlFailure(
                    ExitCode.USAGE, "--unpack writes a folder, which cannot go to a stream; name a folder with -o");
        }
        if (output != null && !isStream()) {
            Destination.precheck(output, force);
        }
    }

    boolean isStream() {
        return output != null && Target.isStream(output);
    }

    /** Returns whether the user asked to unpack a ZIP capsule. */
    boolean unpacks() {
        return unpack;
    }

    boolean wantsZip() {
        return String.valueOf(output).endsWith(".zip");
    }

    boolean showsBars() {
        return node.showsBars() && !isStandardOutput();
    }

    private boolean isStandardOutput() {
        return output != null && isStream() && Target.of(output).isStandardOutput();
    }

    Destination destination(String suggested, boolean folder) throws IOException {
        return Destination.of(output, suggested, folder, force);
    }

    /** Writes to standard output, a pipe or a device, and returns its path. */
    Path stream(long bytes, Saver saver) throws IOException {
        Path stream = Objects.requireNonNull(output);
        write(stream, bytes, saver);
        return stream;
    }

    void write(Path path, long bytes, Saver saver) throws IOException {
        try (ProgressBar bar = ProgressBar.logging(showsBars(), "writing")) {
            bar.expect(bytes);
            saver.save(Target.of(path), bar);
        }
    }

    void report(ObjectNode json, String what, Path written) {
        PrintStream out = isStandardOutput() ? System.err : System.out;
        node.show(
                out,
                json.put("output", written.toString()),
                () -> out.println("got " + what + (isStream() ? "" : ": " + written)));
    }
}
