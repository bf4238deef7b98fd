package org.nonos.mesh.zone;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BrowserHostileIndexTest extends HostileIndexTest {
    BrowserHostileIndexTest(@TempDir Path folder) {
        super(folder);
    }

    @Override
    void open(Snapshot snapshot, DiskPacks source) throws IOException {
        BrowserReader.open(snapshot, source);
    }

    @Override
    void read(Snapshot snapshot, DiskPacks source) throws IOException {
        open(snapshot, source);
        BrowserReader.ask("name");
        BrowserReader.ask("walk", "");
    }
}
