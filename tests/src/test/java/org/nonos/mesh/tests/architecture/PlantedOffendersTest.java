package org.nonos.mesh.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.tests.architecture.service.Planted;

/** Each rule finds what was planted for it, and nothing else. */
class PlantedOffendersTest {

    private static final JavaClasses PLANTED = new ClassFileImporter().importPackagesOf(Planted.class);
    private static final Pattern NAME = Pattern.compile("Planted\\$(\\w+)");

    private static Stream<String> offenders(ArchRule rule) {
        String report =
                String.join("\n", rule.evaluate(PLANTED).getFailureReport().getDetails());
        return NAME.matcher(report).results().map(match -> match.group(1));
    }

    @Test
    void aCoreInAShellIsSeen() {
        assertThat(offenders(ShellRules.SHELLS_HOLD_NO_CORE)).containsOnly("IsACore");
    }

    @Test
    void messagesInAShellAreSeen() {
        assertThat(offenders(ShellRules.SHELLS_READ_AND_COMPOSE_NO_MESSAGE))
                .containsOnly("SendsARequest", "ReadsByReference");
    }

    @Test
    void aHandshakeInAShellIsSeen() {
        assertThat(offenders(ShellRules.SHELLS_RUN_NO_HANDSHAKE)).containsOnly("FinishesAHandshake");
    }

    @Test
    void aShellThatChoosesNodesIsSeen() {
        assertThat(offenders(ShellRules.SHELLS_DRAW_NO_LOTS)).containsOnly("PicksANode", "ShufflesNodes");
    }

    @Test
    void aShellThatDecidesWhichKeyCountsIsSeen() {
        assertThat(offenders(ShellRules.SHELLS_WEIGH_NO_GROUNDS)).containsOnly("AcceptsAKey", "PrefersTheNewestKey");
    }

    @Test
    void codeThatReadsATraceIsSeen() {
        assertThat(offenders(ShellRules.ONLY_TRACING_READS_A_TRACE)).containsOnly("ReadsATrace");
    }

    @Test
    void threadsAndTimersAreSeen() {
        assertThat(offenders(ConcurrencyRules.startNoThread(DescribedPredicate.alwaysTrue())))
                .containsOnly("StartsAThread", "StartsByReference", "MakesAPool", "UsesTheCommonPool");
    }

    @Test
    void waitingAndPollingAreSeen() {
        assertThat(offenders(ConcurrencyRules.neverWait(DescribedPredicate.alwaysTrue())))
                .containsOnly("PollsAMonitor", "PollsAQueue", "Sleeps", "JoinsAFuture", "WaitsForAPermit");
    }

    @Test
    void namesThatAreNotTheFieldsAreSeen() {
        assertThat(offenders(NamingRules.NO_TYPE_IS_NAMED_AFTER_AN_OFFICE))
                .containsOnly("FrontDesk", "PeerBook", "KeyShelf", "RelayDuty", "TrustLine");
        assertThat(offenders(NamingRules.NO_TYPE_IS_A_MEETING_OR_A_KEEPER))
                .containsOnly("MeetingPoint", "DescriptorKeeper");
    }
}
