package org.nonos.mesh.kit.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.nonos.mesh.kit.local.LocalProperties;
import org.nonos.mesh.kit.store.DataFolder;
import org.nonos.mesh.kit.store.DataFormat;
import org.nonos.mesh.platform.file.UnixModes;
import org.nonos.mesh.protocol.layer.Layer;
import org.nonos.mesh.protocol.layer.Realm;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** From the file, the environment and the command line to the properties that the layers see. */
class SettingsOfANodeTest {

    @SpringBootConfiguration
    @EnableConfigurationProperties({MeshProperties.class, LocalProperties.class})
    static class Settings {}

    @TempDir
    Path home;

    private MeshProperties start(String file, String... arguments) throws IOException {
        return start(home.resolve("node"), file.getBytes(StandardCharsets.UTF_8), Map.of(), arguments);
    }

    private static MeshProperties start(Path folder, byte[] file, Map<String, Object> variables, String... arguments)
            throws IOException {
        Files.createDirectories(folder);
        if (file.length > 0) {
            Files.write(folder.resolve("mesh.properties"), file);
        }
        SpringApplication application = new SpringApplication(Settings.class);
        Map<String, Object> defaults = MeshApplication.defaults(List.of(Layer.values()));
        defaults.put("spring.main.web-application-type", "none");
        application.setDefaultProperties(defaults);
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .replace(
                        StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
                        new SystemEnvironmentPropertySource(
                                StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
        application.setEnvironment(environment);
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--mesh.data-dir=" + folder);
        CommandLineCheck.check(ConfigurationKeys.onClassPath(Settings.class.getClassLoader()), arguments);
        try (ConfigurableApplicationContext context = application.run(all.toArray(String[]::new))) {
            if (MeshApplication.runsHere(context.getEnvironment(), Layer.GATEWAY)) {
                RealmSpelling.record(context.getEnvironment());
            }
            return context.getBean(MeshProperties.class);
        } catch (RuntimeException e) {
            throw new IllegalStateException(StartFailure.sentence(e, environment), e);
        }
    }

    @Test
    void aNewFolderNeedsNoFile() throws IOException {
        assertThat(start("").realm()).isEqualTo("nonos");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mesh.realm=küche",
                "mesh.realm=\"küche\"",
                "mesh.realm=küche ",
                "mesh.realm = küche\r\n",
                "\ufeffmesh.realm: küche",
                "Mesh.Realm=küche",
                "mesh.realm=\"küche\" # our mesh",
                "realm=küche\nmesh.realm=${realm}",
            })
    @Tag("slow")
    void theFileNamesTheRealm(String file) throws IOException {
        assertThat(start(file).realm()).isEqualTo("küche");
        assertThat(start(home, ("\ufeff" + file).getBytes(StandardCharsets.UTF_16LE), Map.of())
                        .realm())
                .isEqualTo("küche");
    }

    /** Files as editors, PowerShell and copying leave them; each differs in one way from one that works. */
    private MeshProperties startSaved(String form) throws IOException {
        try (InputStream file = getClass().getResourceAsStream("/settings/" + form + ".properties")) {
            return start(home, file.readAllBytes(), Map.of());
        }
    }

    @ParameterizedTest
    @CsvSource({"quotes, orchard", "space-at-end, orchard", "utf16, orchard", "umlaut-utf8, küche"})
    void aSavedFileNamesTheRealm(String form, String realm) throws IOException {
        assertThat(startSaved(form).realm()).isEqualTo(realm);
    }

    @ParameterizedTest
    @CsvSource({
        "comment-after-value, has a # after its value",
        "dash-for-dot, did you mean mesh.realm?",
        "environment-names, did you mean mesh.realm?",
        "without-prefix, did you mean mesh.realm?",
        "yaml, did you mean mesh.realm?"
    })
    void aSavedFileWhoseRealmWouldBeAGuessIsRefused(String form, String why) {
        assertThatThrownBy(() -> startSaved(form))
                .hasMessageContaining(home.resolve("mesh.properties") + ", line ")
                .hasMessageContaining(why);
    }

    @Test
    void aSavedDurationMayHaveItsUnit() throws IOException {
        assertThat(startSaved("duration-30s").cycleSeconds()).isEqualTo(30);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MESH_REALM=orchard",
                "realm=orchard",
                "mesh-realm=orchard",
                "mesh_realm=orchard",
                "mesh:\n  realm: orchard",
                "[mesh]\nrealm = orchard",
                "export MESH_REALM=orchard",
                "- MESH_REALM=orchard",
                "{\"mesh.realm\": \"orchard\"}",
                "mesh.raelm=orchard",
            })
    void aRealmUnderAnotherNameIsNotGuessedButAskedFor(String file) {
        assertThatThrownBy(() -> start(file))
                .hasMessageStartingWith("there is no setting ")
                .hasMessageContaining(home.resolve("node/mesh.properties") + ", line ")
                .hasMessageEndingWith("; did you mean mesh.realm?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--realm=orchard", "--MESH_REALM=orchard", "--mesh-realm=orchard"})
    void soItIsOnTheCommandLine(String argument) {
        assertThatThrownBy(() -> start("", argument)).hasMessageEndingWith("; did you mean mesh.realm?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mesh.realm=orchard", "-mesh.realm=orchard", "MESH_REALM=orchard", "orchard", "40600"})
    void anArgumentThatWouldBePassedOverIsRefused(String argument) {
        assertThatThrownBy(() -> start("", argument)).hasMessageStartingWith("\"" + argument + "\" is not an option");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "mesh.realm=orchard # our mesh, mesh.realm (FILE) has a # after its value",
                "mesh.realm=, mesh.realm (FILE) is empty",
                "mesh.cycle-seconds=soon, `mesh.cycle-seconds (FILE) must be a whole number of seconds, but is \"soon\"`",
                "mesh.cycle-seconds=0, mesh.cycle-seconds (FILE) must be 1 to 86400",
                "mesh.cycle-seconds=99999999999999999999, mesh.cycle-seconds (FILE) cannot be",
                "mesh.local.port=99999, mesh.local.port (FILE) must be 0 to 65535",
            })
    void whatIsNotUnderstoodIsRefusedByNameAndPlace(String file, String sentence) {
        assertThatThrownBy(() -> start("#\n" + file))
                .hasMessageStartingWith(sentence.replace("FILE", home.resolve("node/mesh.properties") + ", line 2"));
    }

    @Test
    void aNumberMayHaveItsUnitAndALineWithoutValueMeansTheDefault() throws IOException {
        assertThat(start("mesh.cycle-seconds=2m\nmesh.local.port=").cycleSeconds())
                .isEqualTo(120);
        assertThat(start("mesh.cycle-seconds=").cycleSeconds()).isEqualTo(60);
        assertThat(start("", "--mesh.cycle-seconds=30s").cycleSeconds()).isEqualTo(30);
    }

    @Test
    void theEnvironmentIsReadAlikeAndWinsOverTheFile() throws IOException {
        assertThat(start(
                                home,
                                "mesh.realm=file".getBytes(StandardCharsets.UTF_8),
                                Map.of("MESH_REALM", "\"küche\" ", "MESH_CYCLE_SECONDS", "", "MESH_LOCAL_PORT", "0"))
                        .realm())
                .isEqualTo("küche");
    }

    @Test
    void aSettingThatIsGivenTwiceIsRefused() {
        assertThatThrownBy(() -> start("", "--mesh.realm=a", "--mesh.realm=b"))
                .hasMessage("mesh.realm is given twice on the command line; give it once");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a, b", "a#b", "a;b", "a[1]", "50% neu", "Büro", "a*b", "what?", "file:x", "a #b", "${x}", "%20", "~"
            })
    @Tag("slow")
    void aDataFolderMayHaveAnyName(String name) throws IOException {
        Path folder = home.resolve(name);
        MeshProperties read = start(folder, "mesh.realm=orchard".getBytes(StandardCharsets.UTF_8), Map.of());
        assertThat(read.home()).isEqualTo(folder);
        assertThat(read.realm()).isEqualTo("orchard");
    }

    @Test
    void aUserWithoutHomeFolderIsAskedForADataFolder() {
        String home = System.getProperty("user.home");
        System.setProperty("user.home", "?");
        try {
            assertThatThrownBy(() -> new MeshProperties(null, "nonos", 60, null))
                    .hasMessageStartingWith("mesh.data-dir must name a folder");
        } finally {
            System.setProperty("user.home", home);
        }
    }

    private Path folderOfFormat(int format) throws IOException {
        makeIdentity();
        Files.writeString(home.resolve("node/gateway/format"), format + "\n");
        return home.resolve("node");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "UTF-16BE", "X-UTF-32LE-BOM"})
    void theSettingsOfAnOldFolderAreConvertedAndKeepTheirRealm(Charset encoding) throws IOException {
        String text = "# Grüße\r\nmesh.realm=küche\r\n";
        Path folder = folderOfFormat(4);

        assertThat(start(folder, text.getBytes(encoding), Map.of()).realm()).isEqualTo("küche");

        assertThat(Files.readString(folder.resolve("mesh.properties"))).isEqualTo(text);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theConversionKeepsALinkAndTheModeOfItsTarget() throws IOException {
        Path edited = Files.writeString(home.resolve("edited"), "mesh.realm=küche", StandardCharsets.ISO_8859_1);
        UnixModes.set(edited, 0640);
        Path folder = folderOfFormat(4);
        Path link = Files.createSymbolicLink(folder.resolve("mesh.properties"), edited);

        assertThat(start(folder, new byte[0], Map.of()).realm()).isEqualTo("küche");

        assertThat(link).isSymbolicLink();
        assertThat(Files.readString(edited)).isEqualTo("mesh.realm=küche");
        assertThat(UnixModes.of(edited)).isEqualTo(0640);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16LE"})
    void aNewOrConvertedFolderGuessesNoEncoding(Charset encoding) throws IOException {
        byte[] file = "mesh.realm=küche".getBytes(encoding);
        for (Path folder : List.of(home.resolve("new"), folderOfFormat(DataFormat.CURRENT))) {
            assertThatThrownBy(() -> start(folder, file, Map.of())).hasMessageEndingWith("save it as UTF-8");
            assertThat(folder.resolve("mesh.properties")).hasBinaryContent(file);
        }
    }

    @Test
    void aWindowsCodePageIsNotConverted() throws IOException {
        Path folder = folderOfFormat(4);
        byte[] file = "mesh.realm=€-club".getBytes(Charset.forName("windows-1252"));

        assertThatThrownBy(() -> start(folder, file, Map.of())).hasMessageEndingWith("save it as UTF-8");
        assertThat(folder.resolve("mesh.properties")).hasBinaryContent(file);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "“home”",
                "„home“",
                "”home”",
                "‘home’",
                "‚home‘",
                "«\u202fhome\u202f»",
                "»home«",
                "‹home›",
                "「home」",
                "\"home”"
            })
    @Tag("slow")
    void typographicQuotesAreReadLikeStraightOnesFromEverySource(String written) throws IOException {
        assertThat(start("mesh.realm = " + written).realm()).isEqualTo("home");
        assertThat(start(home, new byte[0], Map.of("MESH_REALM", written)).realm())
                .isEqualTo("home");
        assertThat(start(home, new byte[0], Map.of(), "--mesh.realm=" + written).realm())
                .isEqualTo("home");
    }

    private void makeIdentity() throws IOException {
        try (DataFolder gateway = DataFolder.open(home.resolve("node/gateway"))) {
            Files.createFile(gateway.path().resolve("identity.key"));
        }
    }

    @Test
    void aNewNodeIsNotTakenForAnOldOneAtItsSecondStart() throws IOException {
        start("mesh.realm=“home”");
        makeIdentity();
        assertThat(start("mesh.realm=“home”").realm()).isEqualTo("home");
        assertThat(start("mesh.realm=\"“home”\"").realm()).isEqualTo("“home”");
    }

    @Test
    @Tag("slow")
    void anOldNodeKeepsItsQuotesUntilItsOperatorRemovesThem() throws IOException {
        makeIdentity();
        assertThat(start("mesh.realm=“home”").realm()).isEqualTo("“home”");
        assertThat(start("mesh.realm=other", "--mesh.realm=“home”").realm()).isEqualTo("“home”");
        assertThat(start("mesh.realm=“home”", "--mesh.realm=home").realm()).isEqualTo("home");
        assertThat(start("mesh.realm=“home”").realm()).isEqualTo("home");
    }

    @Test
    void aStartOnTheFolderOfARunningNodeDoesNotMoveIt() throws IOException {
        makeIdentity();
        try (DataFolder _ = DataFolder.open(home.resolve("node/gateway"))) {
            assertThatThrownBy(() -> start("mesh.realm=other")).hasMessageContaining("in use");
        }
        assertThat(start("mesh.realm=“home”").realm()).isEqualTo("“home”");
    }

    @ParameterizedTest
    @CsvSource({"true, “home”", "false, home"})
    void aLayerWithAVolumeOfItsOwnFollowsTheGateway(boolean old, String realm) throws IOException {
        if (old) {
            makeIdentity();
        }
        Map<String, Object> shared = Map.of("MESH_REALM", "“home”", "MESH_LOCAL_TOKENFILE", home + "/run/token");
        for (String layer : List.of("gateway", "gossip")) {
            Path volume = home.resolve(layer.equals("gateway") ? "node" : layer);
            assertThat(start(volume, new byte[0], shared, "--mesh.layers=" + layer)
                            .realm())
                    .isEqualTo(realm);
        }
    }

    @Test
    void theDeploymentsFileOverridesVariablesAndMayHoldSettingsOfOtherServices() throws IOException {
        Path file = Files.writeString(
                home.resolve("shared.properties"),
                "mesh.realm=küche\nmesh.cycle-seconds=2m\nmesh.proof.groth16.threads=1\nmesh.state.storage.quota-bytes=1G");
        Map<String, Object> variables = Map.of("MESH_SETTINGSFILE", file.toString(), "MESH_REALM", "nonos");

        MeshProperties read = start(home, new byte[0], variables);

        assertThat(read.realm()).isEqualTo("küche");
        assertThat(read.cycleSeconds()).isEqualTo(120);
        assertThat(start(home, new byte[0], variables, "--mesh.realm=typed").realm())
                .isEqualTo("typed");
    }

    @Test
    void theDeploymentsFileMustExistAndIsChecked() throws IOException {
        Path file = home.resolve("shared.properties");

        assertThatThrownBy(() -> start("", "--mesh.settings-file=" + file))
                .hasMessageContaining(file + ", which is missing");
        Files.writeString(file, "mesh.relm=home");
        assertThatThrownBy(() -> start("", "--mesh.settings-file=" + file))
                .hasMessageContainingAll("shared.properties", "mesh.realm");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mesh.realm=our\u00a0home",
                "mesh.realm=\"our ho\u200bme\"",
                "realm=our\u202fhome\nmesh.realm=${realm}"
            })
    void aNameThatLooksTheSameIsTheSameRealm(String file) throws IOException {
        assertThat(start(file).realm()).isEqualTo("our home");
        makeIdentity();
        assertThat(start(file).realm()).as("at the second start").isEqualTo("our home");
    }

    @Test
    void aFolderThatHasRunWithANoBreakSpaceStaysInItsRealmWhichNewNodesJoinByItsTag() throws IOException {
        Realm old = new Realm("our\u00a0home");
        makeIdentity();
        Files.writeString(home.resolve("node/gateway/realm"), old.name() + "\n");
        Map<String, Object> shared = Map.of("MESH_REALM", old.name(), "MESH_LOCAL_TOKENFILE", home + "/run/token");

        assertThat(start(home.resolve("node"), new byte[0], shared).meshRealm()).isEqualTo(old);
        assertThat(start(home.resolve("gossip"), new byte[0], shared, "--mesh.layers=gossip")
                        .meshRealm())
                .isEqualTo(old);
        assertThat(start(home.resolve("new"), new byte[0], Map.of("MESH_REALM", old.setting()))
                        .meshRealm()
                        .tag())
                .isEqualTo(old.tag());
        assertThat(start("mesh.realm=our home").realm()).isEqualTo("our home");
    }
}
