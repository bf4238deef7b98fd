package org.nonos.mesh.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.NodeClient;
import org.nonos.mesh.ctl.get.DialConsent;
import org.nonos.mesh.ctl.get.NodeVersion;
import org.nonos.mesh.ctl.get.ReadSession;
import org.nonos.mesh.ctl.get.ReadTarget;
import org.nonos.mesh.ctl.job.Job;
import org.nonos.mesh.ctl.job.JobFolder;
import org.nonos.mesh.ctl.run.OwnNode;
import org.nonos.mesh.install.FollowedFolder;

class FollowCommandTest extends WithFakeZone {

    private Ran follow() {
        return mesh("follow", LINK, "-o", out().toString(), "--once");
    }

    private Ran follow(int revision, String... entries) throws IOException {
        serveFolder(revision, entries);
        return done(follow());
    }

    @Test
    void itsOwnFilesAreReplacedDeletedAndRestored() throws IOException {
        follow(1, "a=1", "b/", "b/x=1", "c=1", "gone=1", "mode=1");
        String[] second = {"a=2", "b=2", "c/", "c/x=2", "*mode=1"};
        follow(2, second);
        assertThat(tree(out())).containsExactly(second);
        assertThat(follow().out()).contains("already at version 1.2");

        Files.delete(out().resolve("c/x"));
        done(follow());
        assertThat(tree(out())).containsExactly(second);
    }

    @Test
    void theUsersFilesEditsAndLinksStay() throws IOException {
        follow(1, "d/", "d/x=1", "edited=1", "linked/", "linked/x=1");
        for (String name : List.of("d/mine", "edited", "equal", "taken")) {
            Files.writeString(out().resolve(name), "u");
        }
        Path elsewhere = Files.move(out().resolve("linked"), work.resolve("elsewhere"));
        Files.createSymbolicLink(out().resolve("linked"), elsewhere);

        assertThat(follow(2, "edited=2", "equal=u", "linked/", "linked/x=2", "linked/y=2", "taken=2")
                        .err())
                .contains("keeping edited", "keeping taken");
        follow(3);

        assertThat(tree(out())).containsExactly("d/", "d/mine=u", "edited=u", "equal=u", "@linked", "taken=u");
        assertThat(tree(elsewhere)).containsExactly("x=1");
    }

    @Test
    void neitherAnIncompleteNorAnOlderVersionChangesTheFolder() throws IOException {
        follow(10, "a=1", "b=1");
        serveFolder(11, "a=2", "b=2");
        byte[] incomplete = tar("a=2");
        node.onRequest("POST reads/r/archive", _ -> incomplete);
        assertFails(follow(), 1, "fewer");
        serveFolder(9, "a=0");
        assertFails(follow(), 75, "stays at 1.10");

        assertThat(tree(out())).containsExactly("a=1", "b=1");
    }

    @Test
    void anInterruptedSwitchIsFinishedWithoutTheMesh() throws Exception {
        follow(1, "a=1", "m=1", "z=1");
        Files.writeString(out().resolve("m"), "u");
        serveFolder(2, "a=2", "m=2", "z=2");
        OwnNode own = new OwnNode(data, true, () -> NodeClient.ofDataFolder(data, ""));
        try (ReadSession session = new ReadSession(own, ReadTarget.parse(LINK), false, false, new DialConsent());
                FollowedFolder folder = new FollowedFolder(out(), InstantSource.system(), _ -> {
                    throw new IllegalStateException("crash");
                })) {
            folder.recover();
            ReadJson read = session.open().value();
            assertThatThrownBy(() -> folder.update(read, new NodeVersion(session, read, false)))
                    .hasMessage("crash");
        }
        assertThat(tree(out())).containsExactly("a=2", "m=u", "z=1");

        node.on(FOLLOW, 502, problem("link-unreachable"));
        assertFails(follow(), 75, "link-unreachable");
        assertThat(tree(out())).containsExactly("a=2", "m=u", "z=2");
        follow(3);
        assertThat(tree(out())).containsExactly("m=u");
    }

    @Test
    @Tag("slow")
    void itOutlastsAnUnreachableRoundAndEndsOnWithdrawal() {
        node.once(FOLLOW, 502, problem("link-unreachable")).on(FOLLOW, 410, problem("link-withdrawn"));

        assertFails(
                mesh("follow", LINK, "-o", out().toString(), "--every", "1s"),
                66,
                "trying again",
                "Following has ended");
    }

    @Test
    void whatGetHasWrittenIsAdoptedAndAPrivateFileStaysPrivate() throws IOException {
        serveFolder(1, "a=1", "d/", "d/gone=1");
        done(mesh("get", LINK, "-o", out().toString()));
        Files.setPosixFilePermissions(out().resolve("a"), PosixFilePermissions.fromString("rw-------"));
        done(mesh("get", LINK, "-o", out().toString(), "--force"));
        assertThat(done(follow()).err()).contains("adopted 2 files that the folder had already: a, d/gone.");
        assertThat(follow(2, "a=2").err()).contains("keeping d/gone");

        assertThat(tree(out())).containsExactly("a=2", "d/", "d/gone=1");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(out().resolve("a"))))
                .isEqualTo("rw-------");
    }

    @Test
    void keepReplacesTheFoldersJobOnlyIfItsFirstRoundSucceeds() throws IOException {
        serveFolder(1, "a=1");
        done(mesh("follow", LINK, "-o", out().toString(), "--keep"));
        JobFolder jobs = new JobFolder(data);
        Job first = jobs.read(jobs.ids().getFirst()).orElseThrow();

        assertFails(mesh("follow", LINK, "-o", out().toString(), "--keep", "--exec", "exit 3"), 1, "earlier options");
        assertThat(jobs.read(first.id())).contains(first);

        done(mesh("follow", LINK, "-o", out().toString(), "--keep", "--live"));
        assertThat(jobs.read(first.id())
                        .filter(it -> !it.hasEnded())
                        .orElseThrow()
                        .arguments())
                .contains("--live");
    }

    @Test
    void theHookRunsAlthoughTheNodeWasRestartedDuringTheDownload() throws IOException {
        serveFolder(1, "a=1");
        node.follow.restarts = true;
        Path hooked = work.resolve("hooked");

        done(mesh("follow", LINK, "-o", out().toString(), "--once", "--exec", "echo ran >> '" + hooked + "'"));

        assertThat(tree(out())).containsExactly("a=1");
        assertThat(Files.readAllLines(hooked)).containsExactly("ran");
    }

    @Test
    void foldersAndSitesRefuseContradictoryOptionsAlike() {
        String cause = "replica applies only with report";
        assertFails(mesh("follow", "stable.shop", "-o", out().toString(), "--replica"), 64, cause);
        assertFails(mesh("capsule", "start", "stable.shop", "--follow", "--replica"), 64, cause);
        assertFails(mesh("capsule", "start", "stable.shop", "--follow", "--report"), 64, "hidden site cannot report");
        assertThat(node.calls()).noneMatch(it -> it.method().equals("PUT"));
    }

    @Test
    void aJobLosesItsHookOnlyAfterItWasForgotten() throws IOException {
        serveFolder(1, "a=1");
        done(mesh("follow", LINK, "-o", out().toString(), "--keep", "--exec", "true"));

        assertFails(mesh("follow", LINK, "-o", out().toString(), "--keep", "--retry"), 64, "whole command");
        JobFolder jobs = new JobFolder(data);
        String id = jobs.ids().getFirst();
        assertFails(mesh("follow", LINK, "-o", out().toString(), "--keep"), 64, "has --exec", "service forget " + id);
        assertThat(jobs.readActive(id).orElseThrow().arguments()).contains("--exec=true");

        done(mesh("service", "forget", id));
        done(mesh("follow", LINK, "-o", out().toString(), "--keep"));
        assertThat(jobs.readActive(id).orElseThrow().arguments()).doesNotContain("--exec=true");
    }

    @Test
    void anotherLinkIsNotFollowedIntoTheSameFolder() throws IOException {
        follow(1, "a=1");
        node.on(FOLLOW, 200, "{\"kind\":\"folder\",\"zoneId\":\"other\",\"version\":\"1.1\"}");

        assertFails(follow(), 1, "follows another link");
        assertThat(tree(out())).containsExactly("a=1");
    }

    @Test
    void aWithdrawalDuringTheDownloadIsReportedAsSuch() {
        for (String verb : List.of("get", "follow")) {
            String open = verb.equals("get") ? "POST reads" : FOLLOW;
            node.once(open, 201, "{\"readId\":\"r\",\"kind\":\"folder\",\"entries\":1}")
                    .on(open, 410, problem("link-withdrawn"))
                    .on("GET reads/r/entries", 200, "[{\"path\":\"a\"}]")
                    .on("POST reads/r/archive", 502, problem("link-unreachable"))
                    .on(ARCHIVE, 502, problem("link-unreachable"));

            assertFails(mesh(verb, LINK, "-o", out().toString()), 66, "link-withdrawn");
        }
    }

    @Test
    void anIncompleteOrEscapingListDeletesNothing() throws IOException {
        follow(1, "a=1");
        serveFolder(2, "a=2");
        for (String list : List.of("[]", "[{", "[{\"path\":\"../a\",\"bytes\":1}]")) {
            node.onBytes("GET reads/r/entries", list.getBytes(UTF_8));
            assertFails(follow(), 1, "list of files");
        }
        assertThat(tree(out())).containsExactly("a=1");
    }

    @Test
    void aRoundThatNoOtherNodeConfirmsEndsWithStatus75() throws IOException {
        follow(1, "a=1");
        confirmed = false;
        serveFolder(1, "a=1");

        Ran ran = follow();
        assertFails(ran, 75, "there may be a newer version");
        assertThat(ran.out()).contains("still at version 1.1");
        Ran json = mesh("follow", LINK, "-o", out().toString(), "--once", "--json");
        assertFails(json, 75, "there may be a newer version");
        assertThat(json.out()).contains("\"confirmed\":false");
    }
}
