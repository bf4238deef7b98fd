package org.nonos.mesh.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only {@code libs/platform} knows the operating system. It reads the sources, since much of that knowledge lies in strings. */
class PlatformTest {
    private static final Pattern SYSTEM_SPECIFIC = Pattern.compile(String.join(
            "|",
            "\\bPosixFile",
            "\\bAcl(Entry|File)",
            "\"(posix|unix|dos|acl)[:\"]",
            "Files\\.isExecutable",
            "\\.set(Executable|Readable|Writable)\\(",
            "ATOMIC_MOVE",
            "\\bFiles\\.move\\(",
            "\\.renameTo\\(",
            "\\.force\\((true|false)\\)",
            "OpenOption\\.D?SYNC",
            "getFD\\(\\)",
            "\"os\\.(name|arch)\"",
            "platform\\.OperatingSystem",
            "\"/(proc|dev|sys|bin|usr)\\b",
            "\"(xdg-open|systemctl|launchctl|rundll32)",
            "java\\.awt\\.Desktop"));

    private static final Pattern EXEMPT = Pattern.compile(String.join(
            "|",
            "^libs/platform/",
            // Not shipped.
            "^tools/(benchmarks|fuzz)/",
            // The Linux sandbox, whose process has a class path of its own.
            "^libs/capsule/.*/(Confinement|MemoryWatchdog|MemoryBudget|V8Library|ChildProcesses)\\.java",
            // They pick a native library by the folder names in another project's jar.
            "/(BlstLoader|SerialLibrary)\\.java"));

    private static final Pattern LOCK_OR_SIGNAL = Pattern.compile(
            "java\\.nio\\.channels\\.FileChannel\\.(lock|tryLock|force)\\(.*|java\\.lang\\.Process(Handle)?\\.destroy\\(\\)");

    /** These names have other meanings too, so the compiled calls decide. */
    static final ArchRule LOCKS_AND_SIGNALS = noClasses()
            .that()
            .resideOutsideOfPackages("org.nonos.mesh.platform..", "..benchmarks..", "..fuzz..")
            .should()
            .accessTargetWhere(DescribedPredicate.describe(
                    "locks a file or asks a process to end",
                    (JavaAccess<?> access) -> LOCK_OR_SIGNAL
                            .matcher(access.getTarget().getFullName())
                            .matches()));

    @Test
    void noOtherSourceKnowsTheSystem() {
        assertThat(SourceTree.mainSources().parallelStream()
                        .filter(source -> !EXEMPT.matcher(
                                        SourceTree.ROOT.relativize(source).toString())
                                .find())
                        .flatMap(source -> SYSTEM_SPECIFIC
                                .matcher(SourceTree.read(source))
                                .results()
                                .map(it -> source.getFileName() + ": " + it.group())))
                .as("what belongs in libs/platform")
                .isEmpty();
    }

    @Test
    @Tag("slow")
    void theRulesCatchOffenders() {
        assertThat(SourceTree.mainSources())
                .filteredOn(source ->
                        SYSTEM_SPECIFIC.matcher(SourceTree.read(source)).find())
                .map(source -> source.getFileName().toString())
                .contains(
                        "UnixModes.java",
                        "OwnerAcl.java",
                        "DurableFiles.java",
                        "DefaultRouter.java",
                        "Browser.java",
                        "SystemdUserService.java");
        assertThatThrownBy(() -> LOCKS_AND_SIGNALS.check(new ClassFileImporter().importClasses(Offender.class)))
                .hasMessageContainingAll("tryLock", "destroy");
    }

    static final class Offender {
        Runnable offend(FileChannel file, Process process) throws IOException {
            file.tryLock().release();
            return process::destroy;
        }
    }
}
