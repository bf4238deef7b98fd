package org.nonos.mesh.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;

class WindowsDiskTest extends OnAnyDisk {
    @AutoClose
    private final FileSystem disk = Jimfs.newFileSystem(Configuration.windows().toBuilder()
            .setRoots("C:\\", "Z:\\")
            .setWorkingDirectory("Z:\\work")
            .setAttributeViews("basic", "owner", "dos", "acl")
            .build());

    @Override
    Path folder() {
        return disk.getPath("Z:\\work");
    }

    @Override
    List<String> refused() {
        return List.of("10:30", "NUL", "Readme");
    }

    @AfterEach
    void theOtherDriveIsUntouched() throws IOException {
        assertThat(contents(disk.getPath("C:\\"))).isEmpty();
    }
}
