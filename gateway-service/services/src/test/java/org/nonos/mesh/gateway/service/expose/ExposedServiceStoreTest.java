package org.nonos.mesh.gateway.service.expose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.rendezvous.ExposedService;

class ExposedServiceStoreTest {

    private static final String ID = "0123456789abcdef";

    @TempDir
    Path folder;

    @Test
    void whatCannotBeWrittenHasNotHappened() throws IOException {
        ExposedServiceStore book = new ExposedServiceStore(folder);
        book.add(service(8_080));
        // Where a folder stands that holds something, no file can be written.
        Path inTheWay = Files.createDirectories(folder.resolve(ExposedServiceStore.FILE + ".new/something"));
        assertThatThrownBy(() -> book.add(service(9_090)))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(ExposedServiceStore.FILE);
        assertThatThrownBy(() -> book.remove(ID)).isInstanceOf(StoreException.class);
        assertThat(book.all()).containsExactly(service(8_080));
        Files.delete(inTheWay);
        assertThat(book.remove(ID)).isTrue();
        assertThat(new ExposedServiceStore(folder).all()).isEmpty();
    }

    private static ExposedService service(int targetPort) {
        return ExposedService.of(ID, false, 80, targetPort, List.of())
                .asOptional()
                .orElseThrow();
    }
}
