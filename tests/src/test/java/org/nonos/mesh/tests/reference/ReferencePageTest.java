package org.nonos.mesh.tests.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReferencePageTest {

    private static final String STALE = """
            | key | meaning |
            |---|---|
            | web.port | old |
            | gone | removed |
            | disk | same |

            | file | meaning |
            |---|---|
            | gone | another table |
            """;

    @TempDir
    Path folder;

    private ReferencePage regenerated(boolean update) throws IOException {
        ReferencePage page = new ReferencePage(Files.writeString(folder.resolve("page.md"), STALE), update);
        page.replaceRows("key", List.of(List.of("disk", "same"), List.of("web.url", ""), List.of("web.port", "a|b")));
        return page;
    }

    @Test
    void aStalePageFailsAndIsNotChanged() throws IOException {
        assertThatThrownBy(regenerated(false)::checkOrWrite).hasMessageContaining("tests/update-reference");
        assertThat(folder.resolve("page.md")).hasContent(STALE);
    }

    @Test
    void anUpdateAddsChangesAndRemovesRowsOfOneTable() throws IOException {
        regenerated(true).checkOrWrite();

        assertThat(folder.resolve("page.md"))
                .hasContent(STALE.replace("old", "a\\|b").replace("| gone | removed |", "| web.url | |"));
    }

    @Test
    void aRowWithoutADescriptionFails() throws IOException {
        ReferencePage page = regenerated(true);

        assertThatThrownBy(() -> page.checkDescriptions("key")).hasMessageContaining("web.url");
    }
}
