package org.nonos.mesh.tests.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nonos.mesh.ctl.run.FreePorts;

/** Runs the curl commands of docs/guides/ci.md against two nodes. Only the first block, which readers adapt too, is replaced. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CurlGuideIT {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    @TempDir
    Path work;

    private TestMesh mesh;
    private List<String> blocks;

    @BeforeAll
    void start() throws IOException {
        String guide = Files.readString(ROOT.resolve("docs/guides/ci.md"));
        blocks = matches("(?s)```sh\n(.*?)```", guide.substring(guide.indexOf("## Rolling out with curl")));
        mesh = TestMesh.of(2).start();
        mesh.awaitLinked();
    }

    @AfterAll
    void stop() {
        mesh.close();
    }

    @Test
    void theCommandsPrintWhatTheGuideSays() throws IOException {
        // A plus sign that is typed into a query reaches the node as a space.
        String script = String.join("", blocks.subList(2, blocks.size())) + """
                reader() { api "$SERVER" "$READ_TOKEN" "$@"; }
                reader "/capsules/$id?require=$name+0=3233" | jq -r .name    # prints report.txt
                (api "$SERVER" "$DOWNLOAD_TOKEN" "/capsules/$id/content?require=$name+0=1" 2>&1 || true) | grep -c proof-required    # prints 1
                reader "/capsules/$id/proof" | jq -r '.inputsFile | fromjson[0]'    # prints 3233
                (reader "/capsules/$id/proof?fetch=true" 2>&1 || true) | grep -c read-only-token    # prints 1
                """;

        assertThat(bash(script).done().lines()).containsExactlyElementsOf(matches("# prints (.*)", script));

        mesh.node(1)
                .mesh("follow", "stable.shop", "-o", work.resolve("copy"), "--once")
                .done();
        assertThat(work.resolve("copy/index.html")).hasContent("Version 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FILES                                                       | the field hashInputs must say
            FILES -F hash-inputs=1,2                                    | did you mean hashInputs
            FILES -F hashInputs=1,7                                     | from 0 to 2
            FILES -F hashInputs=1,2 -F "sha256=$(sha256sum proof.json)" | other bytes
            FILES -F hashInputs=1,7 -H "Transfer-Encoding: chunked"     | from 0 to 2
            FILES -F key=@proof.json                                    | more than once
            -F proof=@proof.json -F key=@public.json                    | the field key holds public inputs
            -F proof=proof.json                                         | proof=@FILE
            -F key=@proof.json                                          | needs the field proof
            -F proof=@<(head -c 524288 /dev/zero)                       | at most 512 KiB
            -F =nameless                                                | not a complete form
            -H "Content-Type: multipart/form-data" -d x                 | not a complete form
            -H "Content-Type: multipart/form-data; boundary=b" -d x     | not a complete form
            --json @proof.json                                          | multipart/form-data
            """)
    void aMistakenFormIsRefusedWithItsCause(String arguments, String cause) throws IOException {
        String files = "-F proof=@proof.json -F key=@verification_key.json -F inputs=@public.json";

        assertThat(bash("cd \"$SAMPLE\"; publisher /proofs " + arguments.replace("FILES", files))
                        .refused())
                .contains(cause);
    }

    @Test
    void aTruncatedFolderDoesNotMoveTheLabel() throws IOException {
        assertThat(bash("""
   zip -qr whole.zip "$SAMPLE" && head -c 500 whole.zip > cut.zip
   id=$(publisher "/rollouts/stable.cut/capsules?capsuleName=cut.folder.zip&version=1" -X POST -T cut.zip | jq -r .capsule.capsuleId)
   publisher /rollouts/stable.cut/releases --json '{"capsuleId": "'$id'"}'
   """).refused()).contains("archive is damaged");
    }

    private Typed bash(String script) throws IOException {
        return Typed.other(
                "env",
                "-C",
                work,
                "no_proxy=*",
                "PUBLISHER=" + url(1),
                "PUBLISHER_TOKEN=" + token(1, "admin-token"),
                "SERVER=" + url(2),
                "SERVER_TOKEN=" + token(2, "admin-token"),
                "READ_TOKEN=" + token(2, "read-token"),
                "SITE=127.0.0.1:" + FreePorts.tcp(),
                "SAMPLE=" + ROOT.resolve("examples/proof/sample"),
                "timeout",
                "600",
                "bash",
                "-euc",
                blocks.get(1) + script);
    }

    private String url(int node) {
        return "http://" + mesh.node(node).client().url().getAuthority();
    }

    private String token(int node, String name) throws IOException {
        return Files.readString(mesh.node(node).folder().resolve("gateway", name))
                .strip();
    }

    private static List<String> matches(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
