package org.nonos.mesh.ctl.command.share;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.ctl.publish.ReadPolicy;
import org.nonos.mesh.ctl.publish.ShareSource;
import picocli.CommandLine.Option;

/** The options of {@code share} that say what is read of the files. */
final class ReadOptions {

    @Option(
            names = "--no-times",
            description = "Do not share the files' modification times. With --as, this also applies to later updates.")
    boolean noTimes;

    @Option(
            names = "--rescan",
            description =
                    "Read every file again, even if its size, times and inode have not changed since the last share.")
    boolean rescan;

    /** @param everything as for {@code --fresh} and {@code --dry-run} */
    ReadPolicy policy(Path dataFolder, @Nullable String name, boolean everything, ShareSource source) {
        return new ReadPolicy(
                Optional.ofNullable(name).map(it -> ReadPolicy.cacheOf(dataFolder, NameCommand.name(it))),
                rescan || everything,
                !source.noTimes(),
                Set.of());
    }
}
