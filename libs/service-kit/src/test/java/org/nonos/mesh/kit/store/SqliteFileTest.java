package org.nonos.mesh.kit.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteFileTest {

    @Test
    void commitsFlushTheDrivesCache(@TempDir Path folder) throws SQLException {
        try (SqliteFile file = SqliteFile.open(folder.resolve("test.db"))) {
            assertThat(file.pragma("synchronous")).isEqualTo("2");
            assertThat(file.pragma("fullfsync")).isEqualTo("1");
        }
    }
}
