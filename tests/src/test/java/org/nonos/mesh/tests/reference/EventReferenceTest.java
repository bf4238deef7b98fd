package org.nonos.mesh.tests.reference;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.event.EventAttribute;
import org.nonos.mesh.admin.event.EventType;

/** Generates the tables of docs/reference/events.md from the events' definitions. */
class EventReferenceTest {

    @Test
    void thePageHasEveryTypeAndEveryAttribute() throws IOException {
        ReferencePage page = ReferencePage.named("events.md");
        page.replaceRows(
                "type",
                Stream.of(EventType.values())
                        .map(type -> List.of(
                                ReferencePage.code(type.id()),
                                type.kept().name().toLowerCase(Locale.ROOT),
                                type.attributes().stream()
                                        .map(EventAttribute::id)
                                        .collect(Collectors.joining(", ")),
                                type.description()))
                        .toList());
        page.replaceRows(
                "attribute",
                Stream.of(EventAttribute.values())
                        .map(it -> List.of(ReferencePage.code(it.id()), it.description()))
                        .toList());
        page.checkOrWrite();
    }
}
