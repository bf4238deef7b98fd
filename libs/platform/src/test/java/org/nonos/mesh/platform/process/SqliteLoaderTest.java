package org.nonos.mesh.platform.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteLoaderTest {
    private static final String PROPERTY = "org.sqlite.tmpdir";

    @Test
    void theDriversOwnPropertyNamesTheFolderIfThatFolderIsUsable(@TempDir Path named) {
        String before = System.getProperty(PROPERTY);
        try {
            System.setProperty(PROPERTY, named.toString());
            assertThat(SqliteLoader.folder()).contains(named);

            System.setProperty(PROPERTY, named.resolve("missing").toString());
            assertThat(SqliteLoader.folder()).contains(LibraryFolder.current());
        } finally {
            System.getProperties().compute(PROPERTY, (_, _) -> before);
        }
    }
}
