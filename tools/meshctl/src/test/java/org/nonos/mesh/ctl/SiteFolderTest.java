package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Links and outside resources in a folder, as both verbs that read folders show them. */
@ParameterizedClass
@ValueSource(strings = {"share", "capsule publish"})
@Tag("slow")
class SiteFolderTest extends WithFakeNode {

    private final List<String> verb;

    @TempDir
    Path folder;

    SiteFolderTest(String verb) {
        this.verb = List.of(verb.split(" ", -1));
    }

    private void file(String name, String content) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), content);
    }

    private void link(String name, String target) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.createSymbolicLink(folder.resolve(name), Path.of(target));
    }

    private Ran preview() {
        return mesh(verb, folder.toString(), "--dry-run", "--json");
    }

    private List<String> paths(String list) {
        return JsonMapper.shared().readTree(preview().out()).path(list).findValuesAsString("path");
    }

    @Test
    void linksWithinTheFolderAreSentWithCopies() throws IOException {
        file("index.html", "home");
        link("b.html", folder.resolve("index.html").toString());
        link("v2/home", "../b.html");
        link("latest", "v2");
        assertThat(paths("files")).containsExactly("b.html", "index.html", "latest/home", "v2/home");
    }

    @Test
    void aLinkDoesNotBringBackWhatIsLeftOut() throws IOException {
        file(".meshignore", "/v2/draft\n/latest/old\n");
        for (String name : List.of(".env", ".git/config", "v2/draft", "v2/old")) {
            file(name, "x");
        }
        link("a", ".env");
        link("b", ".git/config");
        link("latest", "v2");
        assertThat(paths("leftOut")).contains("a", "b", "latest/draft", "latest/old");
        assertThat(paths("files")).contains("v2/old").isSubsetOf("v2/old", ".meshignore");
    }

    @Test
    void linksThatLeaveOrLeadNowhereAreRefusedByName() throws IOException {
        link("out", "..");
        link("dead", "gone");
        link("a/up", "..");
        Ran ran = preview();
        assertThat(ran.status()).isOne();
        assertThat(ran.err())
                .contains(
                        "/out is a link to .., which lies outside",
                        "/dead is a link to gone, which does not exist",
                        "/a/up is a link to .., which leads back");
        assertThat(ran.err().contains("--keep-links")).isEqualTo(verb.contains("publish"));
    }

    @Test
    void foldersThatLinkToEachOtherAreRefused() throws IOException {
        link("a/b", "../b");
        link("b/a", "../a");
        assertThat(preview().err()).contains("leads back");
    }

    @Test
    void whatWillBeBlockedIsNamedAndPlainLinksAreNot() throws IOException {
        file("index.html", """
                <SCRIPT SRC=//script.example/a.js></SCRIPT><link href='https://style.example/css' rel=stylesheet>
                <a href="https://fine.example/">a</a><link rel=canonical href="https://fine.example/">
                <!-- <script src="https://fine.example/old.js"></script> --><img src="http://fine.mesh/a.png">
                """);
        file("a.css", "/* url(https://fine.example) */ @font-face { src: url( 'https://font.example/a.woff2') }");
        file("a.js", "import x from 'https://module.example/x.js'");
        Ran ran = preview();
        assertThat(ran.status()).isZero();
        assertThat(ran.err())
                .contains(
                        "will be blocked",
                        "script.example in index.html",
                        "style.example in index.html",
                        "font.example in a.css",
                        "module.example in a.js")
                .doesNotContain("fine.");
    }
}
