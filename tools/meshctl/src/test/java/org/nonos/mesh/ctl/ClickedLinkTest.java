package org.nonos.mesh.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.ctl.command.share.ClickedLink;

class ClickedLinkTest extends WithFakeZone {
    private int click(String link, String answer) throws Exception {
        serveFolder(1, "a=1");
        return ClickedLink.get(link, new ByteArrayInputStream(answer.getBytes(UTF_8)), work, data);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "n\n", "yellow\n"})
    void withoutAYesNothingIsAskedOrWritten(String answer) throws Exception {
        assertThat(click(LINK, answer)).isOne();
        assertThat(node.calls()).isEmpty();
        assertThat(work).isEmptyDirectory();
    }

    @Test
    void aYesGetsTheFilesIntoAFolderOfTheirOwn() throws Exception {
        assertThat(click(LINK, " Y\r\n")).isZero();
        assertThat(tree(work)).last().asString().matches("mesh-[0-9a-f]{8}/a=1");
    }

    @Test
    void onlyOneLinkIsTaken() throws IOException {
        assertFails(Ran.of("desktop", "open", "--", "alice"), 64, "not a mesh link");
        assertFails(Ran.of("desktop", "open", "--", LINK, "--dial"), 64, "--dial");
        assertFails(Ran.of("desktop", "open", "--", "@" + Files.writeString(out(), "mesh:x")), 64, "not a mesh link");
    }
}
