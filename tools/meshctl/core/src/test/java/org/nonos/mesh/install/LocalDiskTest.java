package org.nonos.mesh.install;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.platform.OperatingSystem;

@Tag("slow")
class LocalDiskTest extends OnAnyDisk {
    @TempDir
    Path work;

    @Override
    Path folder() {
        return work;
    }

    @Override
    List<String> refused() {
        return switch (OperatingSystem.current()) {
            case WINDOWS -> List.of("10:30", "NUL", "Readme");
            case MACOS -> List.of("Readme");
            default -> List.of();
        };
    }
}
