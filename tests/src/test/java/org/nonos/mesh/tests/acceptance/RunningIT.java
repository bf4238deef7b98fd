package org.nonos.mesh.tests.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nonos.mesh.capsule.TestModules.start;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.capsule.CapsuleApi;
import org.nonos.mesh.admin.capsule.FetchOptions;
import org.nonos.mesh.admin.expose.ExposeApi;
import org.nonos.mesh.admin.node.NodeApi;
import org.nonos.mesh.admin.peer.PeerApi;
import org.nonos.mesh.admin.peer.PeerJson;
import org.nonos.mesh.admin.receipt.ReceiptApi;
import org.nonos.mesh.admin.run.RerunJson;
import org.nonos.mesh.admin.run.RunApi;
import org.nonos.mesh.admin.run.RunJson;
import org.nonos.mesh.admin.run.RunOptions;
import org.nonos.mesh.admin.run.RunningReport;
import org.nonos.mesh.admin.zone.MirrorApi;
import org.nonos.mesh.capsule.TestModules;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.publish.RunInputs;

/** Capsules that run, on two real nodes and by the commands that people type. */
@Weight(Weight.HEAVY)
class RunningIT {
    private static TestMesh nodes;
    private static TestNode first;
    private static TestNode second;

    @TempDir
    Path folder;

    @BeforeAll
    static void begin() throws IOException {
        nodes = TestMesh.of(2).allProcesses().start();
        nodes.awaitLinked();
        first = nodes.node(1);
        second = nodes.node(2);
    }

    @AfterAll
    static void end() throws IOException {
        nodes.tellLogs();
        nodes.close();
    }

    private static String publish(byte[] bytes, String name) throws IOException {
        return TestMesh.publishCapsule(first, bytes, name).capsule().capsuleId();
    }

    private static RunJson run(String id, RunOptions options) {
        return first.client().send(RunApi.start(id, new byte[0], options));
    }

    private static String failure(RunJson run) {
        RunJson ended = await().atMost(TestMesh.LIMIT)
                .until(
                        () -> first.client().send(RunApi.await(run.runId())),
                        it -> !it.state().equals("running"));
        return Objects.requireNonNullElse(ended.failure(), "ended by itself");
    }

    @Test
    void aCFileRunsElsewhereAndItsReceiptIsChecked() throws Exception {
        String program = publish(TestModules.compiled(Path.of("../examples/hello.c")), "hello.wasm");
        Path input = Files.write(folder.resolve("input"), new byte[70_000]);
        Typed ran = second.mesh("capsule", "run", program, "--input", input, "--receipt", "--", "-a, b+c");
        assertThat(ran.done()).isEqualTo("hello, -a, b+c: 70000 bytes of input");
        assertThat(second.client().send(CapsuleApi.show(program)).holders().toString())
                .doesNotContain(TestMesh.address(second));
        String record = second.client().send(ReceiptApi.show(ran.id())).capsuleId();
        nodes.awaitEverywhere(record, ran.id());
        first.client().send(RunApi.report(record, new RunningReport(record, null)));
        assertThat(first.client().send(RunApi.running(record)).reported()).isTrue();
        for (String id : List.of(program, record)) {
            assertThatThrownBy(() -> attest(id)).hasMessageContaining("only a run record that it has run");
        }
        first.client().send(RunApi.stopCapsule(record));
        assertThat(first.mesh("capsule", "check", ran.id()).done()).startsWith("same");
        attest(record);
    }

    @Test
    void aRunWithASecretInItsInputOrArgumentsGetsNoReceipt() throws Exception {
        String program = publish(TestModules.compiled(Path.of("../examples/hello.c")), "told.wasm");
        Path token = first.folder().resolve("gateway/admin-token");
        Map.of(List.<String>of(), Files.readAllBytes(token), List.of(Files.readString(token)), new byte[1])
                .forEach((arguments, input) ->
                        getsNoReceipt(RunApi.start(program, input, new RunOptions(arguments, "", null, null))));
    }

    @Test
    void filesAndEnvironmentAreCoveredByTheReceipt() throws Exception {
        String program = publish(TestModules.compiled(Path.of("../examples/upper.c")), "upper.wasm");
        Path notes = Files.createDirectory(folder.resolve("notes"));
        Files.writeString(notes.resolve("a"), "one ");
        Path single = Files.writeString(folder.resolve("b"), "two");
        Path output = folder.resolve("result");
        assertThat(first.client().send(RunApi.preparation(program)).stage()).isEqualTo("none");

        Typed ran = first.mesh(
                "capsule",
                "run",
                program,
                "--file=" + notes,
                "--file=" + single,
                "--env=TITLE=x",
                "--env=TITLE=a,b",
                "--argv0=upper",
                "--output=" + output,
                "--receipt",
                "/in/notes/a",
                "/in/b",
                "/in/c");

        assertThat(ran.status()).isOne();
        assertThat(ran.err()).contains("upper: cannot read /in/c");
        assertThat(output.resolve("upper.txt")).hasContent("a,b\nONE TWO");
        assertThat(first.client().send(RunApi.preparation(program)).stage()).isEqualTo("ready");
        String receipt = ran.err().substring(ran.err().lastIndexOf(' ')).strip();
        String record = first.client().send(ReceiptApi.show(receipt)).capsuleId();
        nodes.awaitEverywhere(record, receipt);
        assertThat(second.client().send(RunApi.rerun(receipt)).verdict()).isEqualTo("same");

        byte[] otherOutput = TestMesh.content(first, record);
        byte[] withoutFiles = otherOutput.clone();
        otherOutput[otherOutput.length - 33] ^= 1;
        Arrays.fill(withoutFiles, withoutFiles.length - 32, withoutFiles.length, (byte) 0);
        assertThat(check(publish(otherOutput, "run/output")))
                .startsWith("differs These results differ from the record: output files.");
        assertThat(check(publish(withoutFiles, "run/input"))).startsWith("differs");
    }

    @Test
    void aRunWithASecretInItsEnvironmentOrFilesGetsNoReceipt() throws Exception {
        String program = publish(TestModules.compiled(Path.of("../examples/hello.c")), "given.wasm");
        Path token = first.folder().resolve("gateway/admin-token");
        RunOptions variable = new RunOptions(List.of(), "", null, null, List.of("A=" + Files.readString(token)), null);
        byte[] archive = new RunInputs(Optional.empty()).archive(new byte[0], List.of(token));

        getsNoReceipt(RunApi.start(program, new byte[0], variable));
        getsNoReceipt(RunApi.startWithFiles(program, archive, RunOptions.DEFAULT));
    }

    private static void getsNoReceipt(Call<RunJson> start) {
        RunJson run = first.client().send(start);
        failure(run);
        assertThatThrownBy(() -> first.client().send(RunApi.attest(run.runId())))
                .hasMessageContaining("contains this node's admin token");
    }

    private void runsFromThePage(Browser browser) throws Exception {
        String program = publish(TestModules.compiled(Path.of("../examples/upper.c")), "page.wasm");
        browser.resolve(
                "import('./operator/run-dialogs.js').then(it => it.showRunnable({capsuleId: '%s', name: 'page.wasm'}))"
                        .formatted(program));
        PageIT.shows(browser, "document.querySelectorAll('#run-form').length", "1");
        browser.choose("run-files", Files.writeString(folder.resolve("chosen"), "text"));
        browser.evaluate(
                "var form = document.forms['run-form']; form.arg.value = '/in/chosen'; form.env.value = 'TITLE=top'");
        browser.screenshot(Path.of("target", "page-run.png"));
        browser.evaluate("form.requestSubmit()");
        PageIT.shows(browser, "document.querySelectorAll('dialog a[download]').length", "1");
        assertThat(browser.resolve("fetch(document.querySelector('dialog a[download]').href).then(it => it.text())"))
                .contains("top\nTEXT");
    }

    private static void attest(String id) {
        first.client().send(ReceiptApi.prove(id, "executed"));
    }

    @Test
    void aRecordWithOneByteChangedDiffers() throws Exception {
        byte[] module = TestModules.compiled(Path.of("../examples/hello.c"));
        String program = publish(module, "honest.wasm");
        RunJson run = first.client()
                .send(RunApi.start(program, new byte[] {1}, new RunOptions(List.of("a"), "", null, null)));
        failure(run);
        byte[] honest = TestMesh.content(
                first, first.client().send(RunApi.attest(run.runId())).capsuleId());
        assertThat(honest[0]).as("the profile").isEqualTo((byte) 2);
        assertThat(check(publish(honest, "run/copy"))).startsWith("same");
        // By docs/spec/runs.md: the argument, the input, the output's hash, the exit code, the steps; then the program.
        for (int at :
                new int[] {36, honest.length - 173, honest.length - 172, honest.length - 105, honest.length - 97, 1}) {
            byte[] changed = honest.clone();
            changed[at] ^= 1;
            assertThat(check(publish(changed, "run/" + at)))
                    .as("byte " + at)
                    .matches(at == 1 ? "cannot-tell.*" : "differs.*interpreter agrees.*");
        }
        assertThat(check(program)).contains("cannot-tell", "earlier releases");
    }

    private String check(String capsule) throws IOException {
        String receipt = first.client()
                .send(ReceiptApi.importReceipt(Liar.executed(first, capsule, folder)))
                .receiptId();
        RerunJson answer = first.client().send(RunApi.rerun(receipt));
        return answer.verdict() + " " + answer.sentence();
    }

    private record Hostile(String name, String end, Supplier<String> module) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Hostile> hostile() {
        String memory = "(memory (export \"memory\") ";
        String wasi =
                "(import \"wasi_snapshot_preview1\" \"%s\" (func $f (param i32 i32 i32 i32) (result i32))) (data (i32.const 0) \"%s\")";
        String mustFail = "(if (i32.ne %s (i32.const -1)) (then unreachable))";
        return Stream.of(
                new Hostile("loop by br", "steps", () -> start("(loop (br 0))")),
                new Hostile("loop by br_if", "steps", () -> start("(loop (br_if 0 (i32.const 1)))")),
                new Hostile("loop by br_table", "steps", () -> start("(loop (br_table 0 0 (i32.const 1)))")),
                new Hostile(
                        "costly steps",
                        "longer than",
                        () -> memory + "1024)"
                                + start(
                                        "(loop (memory.fill (i32.const 0) (i32.const 1) (i32.const 60000000)) (br 0))")),
                new Hostile("recursion", "stack", () -> start("(call $start)")),
                new Hostile(
                        "growth for ever", "steps", () -> start("(loop (drop (memory.grow (i32.const 1))) (br 0))")),
                new Hostile(
                        "growth by 4 GiB",
                        "by itself",
                        () -> start(mustFail.formatted("(memory.grow (i32.const 65535))"))),
                new Hostile("4 GiB at once", "pages", () -> memory + "65536)" + start("")),
                new Hostile("a huge table", "table", () -> "(table 400000000 funcref)" + start("")),
                new Hostile(
                        "a growing table",
                        "by itself",
                        () -> "(table 1 funcref)"
                                + start(mustFail.formatted("(table.grow 0 (ref.null func) (i32.const 2000000000))"))),
                new Hostile("many locals", "locals", () -> start("(local" + " i64".repeat(50_000) + ")")),
                new Hostile("many functions", "functions", () -> "(func)".repeat(250_000) + start("")),
                new Hostile("a long function", "bytes in a function", () -> start("f64.const 0 drop ".repeat(400_000))),
                new Hostile(
                        "locals times branches",
                        "memory|longer than",
                        () -> ("(func (local" + " i64".repeat(2_000) + ")"
                                                + "(block (br_if 0 (i32.const 0)))".repeat(1_500) + ")")
                                        .repeat(50)
                                // V8 compiles only what is called.
                                + start("(local" + " i64".repeat(39_000) + ")"
                                        + "(block (br_if 0 (i32.const 0)))".repeat(5_000))),
                new Hostile(
                        "output without end",
                        "wrote more",
                        () -> wasi.formatted("fd_write", "\\00\\00\\00\\00\\ff\\ff")
                                + start(
                                        "(loop (drop (call $f (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 8))) (br 0))")),
                new Hostile(
                        "a sleep of days",
                        "by itself",
                        () -> wasi.formatted("poll_oneoff", "\\00".repeat(30) + "\\01")
                                + start("(drop (call $f (i32.const 0) (i32.const 64) (i32.const 1) (i32.const 128)))")),
                new Hostile(
                        "its own counter",
                        "does not declare",
                        () -> start("(loop (global.set 0 (i64.const 9)) (br 0))")),
                new Hostile("a start function", "start function", () -> start("") + "(start $start)"),
                new Hostile("a foreign import", "env.system", () -> "(import \"env\" \"system\" (func))" + start("")));
    }

    @ParameterizedTest
    @MethodSource("hostile")
    void eachEndsByItsLimitAndTheNodeGoesOn(Hostile it) throws Exception {
        String id = publish(TestModules.assembled(it.module().get()), it.name());
        String link = first.client()
                .list(PeerApi.list())
                .map(PeerJson::remoteAddress)
                .toList()
                .getFirst();
        String end;
        try {
            end = failure(run(id, new RunOptions(List.of(), "", it.end().equals("longer than") ? 2 : 60, 20_000_000L)));
        } catch (CtlFailure refusal) {
            end = refusal.getMessage();
        }
        assertThat(end).containsPattern(it.end());
        assertThat(first.client()
                        .list(PeerApi.list())
                        .map(PeerJson::remoteAddress)
                        .toList())
                .containsExactly(link);
    }

    @Test
    void whatItAsksForIsShownFirstAndTheTreeHoldsItWhileItRuns() throws Exception {
        String id = publish(
                TestModules.zip(Map.of(
                        "main.wasm",
                        TestModules.assembled(start("(loop (br 0))")),
                        "capsule.json",
                        "{\"ask\":[\"clock\"]}".getBytes(UTF_8))),
                "asks.zip");
        assertThatThrownBy(() -> run(id, RunOptions.DEFAULT)).hasMessageContaining("--allow clock");
        awaitRunning(0);
        RunJson run = run(id, new RunOptions(List.of(), "clock", null, null));
        awaitRunning(1);
        first.client().send(RunApi.stop(run.runId()));
        assertThat(failure(run)).isEqualTo("it was stopped");
        assertThatThrownBy(() -> first.client().send(RunApi.attest(run.runId())))
                .hasMessageContaining("real clock");
        awaitRunning(0);
    }

    private static void awaitRunning(int count) {
        await().atMost(TestMesh.LIMIT)
                .until(() -> first.client().send(NodeApi.roots()).running() == count);
    }

    private static String socks() {
        return second.client().send(ExposeApi.list()).socks();
    }

    private static void answers(String url, String text) {
        await().atMost(TestMesh.LIMIT).untilAsserted(() -> assertThat(curl(url)).contains(text));
    }

    private static String curl(String... words) throws IOException {
        return Typed.other(Stream.concat(
                                Stream.of("curl", "-sm", "30", "--noproxy", "", "--socks5-hostname", socks()),
                                Stream.of(words))
                        .toArray())
                .out();
    }

    @Test
    void aDeniedSiteIsNeitherViewedNorHostedNorReadUntilItIsAllowed() throws Exception {
        String site = publish(TestModules.zip(Map.of("index.html", "unwanted".getBytes(UTF_8))), "unwanted.zip");
        String viewed = "http://" + site + ".capsule.mesh/";
        answers(viewed, "unwanted");
        second.mesh("capsule", "start", site).done();

        second.client().send(MirrorApi.deny(List.of(site)));

        assertThat(curl(viewed, "-i")).startsWith("HTTP/1.1 403").contains("mesh deny --undo");
        for (Call<?> call : List.of(
                CapsuleApi.content(site),
                CapsuleApi.range(site, 0, 1),
                CapsuleApi.fetch(site, FetchOptions.DEFAULT),
                RunApi.start(site, new byte[0], RunOptions.DEFAULT))) {
            assertThatThrownBy(() -> second.client().send(call))
                    .hasMessageContaining("mesh deny --undo")
                    .hasMessageNotContaining("layer failed");
        }
        await().atMost(TestMesh.LIMIT)
                .untilAsserted(
                        () -> assertThat(second.mesh("capsule", "ps").done()).doesNotContain(site));

        second.client().send(MirrorApi.allow(List.of(site)));
        assertThat(curl(viewed)).isEqualTo("unwanted");
    }

    private static void webRtcIsBlocked(Browser browser) throws IOException {
        try (DatagramChannel stun = DatagramChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            stun.configureBlocking(false);
            browser.evaluate("""
                    var outcome, peer = new RTCPeerConnection({iceServers: [{urls: 'stun:127.0.0.1:%d'}]});
                    peer.onicecandidate = event => outcome ??= event.candidate ? 'has an address' : 'blocked';
                    peer.oniceconnectionstatechange = () => { if (peer.iceConnectionState === 'failed') outcome ??= 'blocked'; };
                    peer.createDataChannel('');
                    peer.setLocalDescription();
                    """.formatted(stun.socket().getLocalPort()));
            PageIT.shows(browser, "typeof outcome", "string");
            assertThat(browser.evaluate("outcome")).isEqualTo("blocked");
            assertThat(stun.receive(ByteBuffer.allocate(1))).isNull();
        }
    }

    @Test
    void sitesAndWebCapsulesOpenInABrowserAndOutliveTheirProcesses() throws Exception {
        assumeTrue(Browser.program().isPresent(), "skipped without Chromium");
        Path web = Files.createDirectory(folder.resolve("web"));
        Files.write(web.resolve("main.wasm"), TestModules.compiled(Path.of("../examples/web/main.c")));
        Files.copy(Path.of("../examples/web/capsule.json"), web.resolve("capsule.json"));
        String program = first.mesh("capsule", "publish", web).id();
        String site = first.mesh("capsule", "publish", "../examples/site").id();
        String siteUrl = first.mesh("capsule", "start", site).done();
        String webUrl = first.mesh("capsule", "start", program, "--public").done();
        answers(siteUrl, "Nobody");
        try (Browser browser = Browser.start(
                Browser.program().get(),
                Files.createTempDirectory(Path.of("target").toAbsolutePath(), "browser"),
                "--proxy-server=socks5://" + socks())) {
            for (String url : List.of(siteUrl, "http://" + site + ".capsule.mesh/")) {
                browser.open(url);
                PageIT.shows(browser, "location.href + getComputedStyle(document.body).fontSize", url + "18px");
                webRtcIsBlocked(browser);
            }
            browser.evaluate("location = '" + webUrl + "a%20b?c=d'");
            PageIT.shows(browser, "/PATH_INFO=.a b\\sQUERY_STRING=c=d/.test(document.body.innerText)", "true");
            browser.open(first.client().loginUrl() + "#operator/state");
            browser.resize(1_400, 2_400);
            PageIT.shows(browser, "document.querySelectorAll('#running tr').length", "2");
            browser.screenshot(Path.of("target", "page-running.png"));
            runsFromThePage(browser);
        }
        assertThat(curl(webUrl, "-b", "token=secret", "-d", "posted"))
                .endsWith("posted")
                .doesNotContain("secret");
        assertThat(curl(webUrl, "-i", "-H", "Host: localhost")).startsWith("HTTP/1.1 421");
        assertThat(first.mesh("capsule", "logs", program).done()).contains("POST /");
        survivesKills(webUrl);
        String large = "large".repeat(200_000);
        String next = publish(
                TestModules.zip(Map.of("index.html", "next".getBytes(UTF_8), "sub/index.html", large.getBytes(UTF_8))),
                "site.folder.zip");
        assertThat(first.mesh("capsule", "start", next).done()).isEqualTo(siteUrl);
        answers(siteUrl, "next");
        assertThat(curl(siteUrl + "sub", "-L").equals(large)).isTrue();
        assertThat(first.mesh("capsule", "ps").done()).contains(next, program).doesNotContain(site);
        List.of(next, program).forEach(id -> first.client().send(RunApi.stopCapsule(id)));
        awaitRunning(0);
    }

    @Test
    void aFollowedWebCapsuleGetsNoNewPermissionByItself() throws Exception {
        Path web = Files.createDirectory(folder.resolve("followed"));
        Files.write(web.resolve("main.wasm"), TestModules.compiled(Path.of("../examples/web/main.c")));
        Files.writeString(web.resolve("capsule.json"), "{\"as\": \"web\"}");
        String plain =
                first.mesh("capsule", "publish", web, "--as", "stable.web").id();
        String url = first.mesh("capsule", "start", "stable.web", "--follow", "--public")
                .done();
        try {
            Files.writeString(web.resolve("capsule.json"), "{\"as\": \"web\", \"ask\": [\"clock\"]}");
            String asking =
                    first.mesh("capsule", "publish", web, "--as", "stable.web").id();
            await().untilAsserted(() -> assertThat(first.mesh("capsule", "ps").done())
                    .contains(plain, "asks for: clock")
                    .doesNotContain(asking));
            answers(url, "PATH_INFO");

            first.mesh("capsule", "start", "stable.web", "--follow", "--public", "--allow", "clock")
                    .done();
            assertThat(first.mesh("capsule", "ps").done()).contains(asking).doesNotContain(plain);
        } finally {
            first.mesh("capsule", "stop", "stable.web").done();
        }
        awaitRunning(0);
    }

    private static void survivesKills(String url) throws Exception {
        FutureTask<String> load = new FutureTask<>(() -> curl("-Z", "--parallel-max", "4", url + "load[1-200]"));
        Thread.startVirtualThread(load);
        answers(url, "PATH_INFO");
        List<ProcessHandle> runners =
                ProcessHandle.of(first.process().pid()).orElseThrow().children().toList();
        assertThat(runners).isNotEmpty().allMatch(ProcessHandle::destroyForcibly);
        load.get();
        await().until(() -> runners.stream().noneMatch(ProcessHandle::isAlive));
        assertThat(curl(url + "next")).contains("PATH_INFO=/next");
        first.process().kill();
        first.start();
        answers(url + "restarted", "PATH_INFO=/restarted");
    }
}
