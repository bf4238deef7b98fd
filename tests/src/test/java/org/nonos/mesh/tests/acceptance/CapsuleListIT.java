package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.CapsuleJson;
import org.nonos.mesh.admin.capsule.PublishedJson;

/** Node 1 has published three capsules, and node 2 has published one after them. Node 2 looks for them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CapsuleListIT {

    private TestMesh mesh;
    private TestNode reader;
    private String publisher;

    @BeforeAll
    void publish() throws IOException {
        mesh = TestMesh.of(2).start();
        mesh.awaitLinked();
        reader = mesh.node(2);
        publisher = TestMesh.address(mesh.node(1));
        for (String name : List.of("first", "a & b+ü", "third")) {
            PublishedJson published = TestMesh.publishCapsule(mesh.node(1), new byte[] {1}, name);
            mesh.awaitEverywhere(
                    published.capsule().capsuleId(), published.receipt().receiptId());
        }
        TestMesh.publishCapsule(reader, new byte[] {2}, "own");
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    private List<String> names(PagedList<CapsuleJson> list) {
        List<String> names = new ArrayList<>();
        for (String cursor = ""; cursor != null; ) {
            Page<CapsuleJson> page = reader.client().send(list.page(2, cursor));
            page.items().forEach(capsule -> names.add(capsule.name()));
            cursor = page.nextCursor();
        }
        return names;
    }

    @Test
    void aProgramFiltersAndOrdersTheListOverSeveralPages() {
        PagedList<CapsuleJson> all = CapsuleApi.list();

        assertThat(names(all.where("order", "newest"))).hasSize(4).startsWith("own");
        assertThat(names(all.where("publisher", publisher))).containsExactlyInAnyOrder("first", "a & b+ü", "third");
        assertThat(names(all.where("publisher", publisher).where("name", "a & b+ü")))
                .containsExactly("a & b+ü");
        assertThat(names(all.where("held", "true"))).containsExactly("own");
        assertThatThrownBy(() -> names(all.where("publisher", ""))).hasMessageContaining("onion address");
        assertThatThrownBy(() -> names(all.where("name", ""))).hasMessageContaining("name is empty");
        assertThatThrownBy(() -> names(all.where("order", "oldest")))
                .hasMessageContaining("order must be id or newest");
        assertThatThrownBy(() ->
                        reader.client().send(all.where("order", "newest").page(1, "0".repeat(64))))
                .hasMessageContaining("nextCursor");
    }

    @Test
    void theCommandFindsTheNewestCapsule() {
        assertThat(reader.mesh("capsule", "list", "--newest", "--limit", "1").done())
                .hasLineCount(2)
                .contains("own");
        assertThat(reader.mesh(
                                "capsule",
                                "list",
                                "--publisher",
                                publisher.substring(0, 8),
                                "--name",
                                "third",
                                "--limit",
                                "5",
                                "--json")
                        .done())
                .contains("\"third\"")
                .doesNotContain("\"first\"");
        assertThat(reader.mesh("capsule", "list", "--limit", "0").refused()).contains("--limit must be 1 to 10000");
    }

    @Test
    void aReceiptIsShownByTheDigitsThatTheListPrints() {
        String id = TestMesh.receiptIds(reader).iterator().next();

        assertThat(reader.mesh("receipt", "show", id.substring(0, 8)).done()).contains(id);
    }

    @Test
    void thePageFiltersByName(@TempDir(cleanup = CleanupMode.NEVER) Path profile) throws Exception {
        String program = Browser.program().orElse("");
        Assumptions.assumeFalse(program.isEmpty(), "The page test is skipped: there is no Chromium with chromedriver.");
        try (Browser browser = Browser.start(program, profile)) {
            browser.open(reader.client().loginUrl() + "#operator");
            PageUser user = new PageUser(browser);
            user.press("#parts", "State");
            user.sees("#capsules tr:first-child", "own");

            user.fill("#capsule-filters input", "first");

            user.sees("#capsules tr:only-child", "first");
            browser.screenshot(Path.of("target", "capsule-filters.png"));
        }
    }
}
