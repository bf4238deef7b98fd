package org.nonos.mesh.install;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import java.nio.file.FileSystem;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;

class MacDiskTest extends OnAnyDisk {
    @AutoClose
    private final FileSystem disk = Jimfs.newFileSystem(Configuration.osX().toBuilder()
            .setAttributeViews("basic", "owner", "posix", "unix")
            .build());

    @Override
    Path folder() {
        return disk.getPath("/work");
    }

    @Override
    List<String> refused() {
        return List.of("Readme");
    }
}
