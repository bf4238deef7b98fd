package org.nonos.mesh.kit.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteFileTest {

    @Test
    void commitsFlushTheDrivesCache(@TempDir Path folder) throws SQLException {
        try (SqliteFile file = SqliteFile.open(folder.resolve("test.db"))) {
            file.execute(
                    "CREATE VIEW t_sync AS SELECT synchronous AS k, fullfsync AS v FROM pragma_synchronous, pragma_fullfsync");
            List<String> values = new ArrayList<>();
            file.walk(
                    "sync",
                    false,
                    (synchronous, full) ->
                            values.addAll(List.of(new String(synchronous, UTF_8), new String(full, UTF_8))));
            assertThat(values).containsExactly("2", "1");
        }
    }
}
