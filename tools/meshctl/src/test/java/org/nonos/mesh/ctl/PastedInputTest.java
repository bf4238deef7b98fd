package org.nonos.mesh.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nonos.mesh.protocol.discovery.Endpoint;
import org.nonos.mesh.protocol.discovery.Invitation;
import org.nonos.mesh.protocol.discovery.NodeFacts;
import org.nonos.mesh.protocol.discovery.NodeRecord;
import org.nonos.mesh.protocol.discovery.Stamp;
import org.nonos.mesh.protocol.identity.IdentityKey;
import org.nonos.mesh.simulation.sample.SampleRecords;

/** Invitations, receipts and ids as people copy, save and mail them. */
class PastedInputTest extends WithFakeNode {

    private static final IdentityKey KEY = new IdentityKey(new byte[IdentityKey.SEED_BYTES]);
    private static final String URI = invitation();
    private static final String ID = "4e".repeat(32);
    private static final byte[] RECEIPT = HexFormat.of().parseHex("0200ff7f");
    private static final String SHOWN =
            "{\"receiptId\":\"%s\",\"kind\":\"executed\",\"encoded\":\"0200ff7f\"}".formatted(ID);

    private static String invitation() {
        Endpoint endpoint = Endpoint.parse("192.0.2.7:40511").asOptional().orElseThrow();
        NodeFacts facts = SampleRecords.nodeFacts(KEY.nodeId())
                .realmTag(7)
                .endpoints(List.of(endpoint))
                .storageClass(10)
                .bandwidthClass(10)
                .build();
        return new Invitation(NodeRecord.sign(facts, new Stamp(1, 1, 60), null, KEY), 2).uri(KEY);
    }

    @BeforeEach
    void answer() {
        node.on("POST invitations/accept", 202, "{\"onionAddress\":\"a.mesh\",\"endpoints\":[]}")
                .on("GET receipts/" + ID, 200, SHOWN)
                .on("POST receipts/import", 201, SHOWN)
                .on("POST receipts/verify", 200, "{\"valid\":true,\"receipt\":" + SHOWN + "}");
    }

    private String saved(String name, byte[] bytes) throws IOException {
        return Files.write(data.resolve(name), bytes).toString();
    }

    private String sent() {
        return node.calls().stream()
                .filter(it -> it.method().equals("POST"))
                .toList()
                .getLast()
                .text();
    }

    @Test
    void joinTakesAnInvitationHoweverItWasPasted() {
        String wrapped = "> " + URI.replaceAll("(.{74})", "$1\n> ");
        for (String pasted : List.of(URI, "<" + URI + ">.", wrapped, "here it is: " + URI)) {
            assertThat(mesh("join", pasted).status()).as(pasted).isZero();
            assertThat(sent()).isEqualTo("{\"uri\":\"" + URI + "\"}");
        }
        assertThat(mesh("join", URI.substring(0, 100), URI.substring(100)).status())
                .as("without quotes in the shell")
                .isZero();
        assertThat(sent()).isEqualTo("{\"uri\":\"" + URI + "\"}");
    }

    @Test
    void joinReadsAFileAndStandardInput() throws IOException {
        String mail = "Hello,\r\n\r\nrun mesh join with this:\r\n\r\n" + URI.replaceAll("(.{76})", "$1\r\n")
                + "\r\n\r\nGrüße, Bob\r\n";
        String file = saved("mail.txt", ("\ufeff" + mail).getBytes(StandardCharsets.UTF_16LE));
        assertThat(mesh("join", file).status()).isZero();
        assertThat(sent()).isEqualTo("{\"uri\":\"" + URI + "\"}");

        InputStream real = System.in;
        try {
            System.setIn(new ByteArrayInputStream(mail.getBytes(StandardCharsets.UTF_8)));
            assertThat(mesh("join", "-").status()).isZero();
        } finally {
            System.setIn(real);
        }
        assertThat(sent()).isEqualTo("{\"uri\":\"" + URI + "\"}");
    }

    @Test
    void aFileWithoutAnInvitationIsNamedAndTheNodeNotAsked() throws IOException {
        String cut = saved("cut.txt", URI.substring(0, 500).getBytes(StandardCharsets.UTF_8));
        assertThat(mesh("join", cut))
                .isEqualTo(new Ran(
                        1, "", "error: The invitation in " + cut + " is not usable: it is cut off; copy all of it.\n"));
        assertThat(mesh("join", saved("picture.png", new byte[] {(byte) 0x89, 'P', 'N', 'G', 0}))
                        .status())
                .isEqualTo(1);
        assertThat(node.calls()).isEmpty();
    }

    @Test
    void aReceiptIsReadInEveryFormInWhichItIsSaved() throws IOException {
        String hex = HexFormat.of().formatHex(RECEIPT);
        for (byte[] form : List.of(
                RECEIPT,
                (hex + "\r\n").getBytes(StandardCharsets.UTF_8),
                ("> 0x" + hex.toUpperCase(Locale.ROOT)).getBytes(StandardCharsets.UTF_16),
                Base64.getMimeEncoder().encode(RECEIPT),
                SHOWN.getBytes(StandardCharsets.UTF_8),
                ("```json\n" + SHOWN + "\n```\n").getBytes(StandardCharsets.UTF_8),
                ("\ufeff{\"provingMillis\": 7, \"receipt\": " + SHOWN + "}").getBytes(StandardCharsets.UTF_8))) {
            String file = saved("receipt", form);
            for (String command : new String[] {"import", "verify", "show"}) {
                assertThat(mesh("receipt", command, file).out())
                        .as("%s of %s", command, HexFormat.of().formatHex(form))
                        .contains("receipt   " + ID);
                assertThat(sent()).isEqualTo("{\"encoded\":\"" + hex + "\"}");
            }
        }
    }

    @Test
    void aFileWithoutAReceiptIsNamed() throws IOException {
        for (String text : List.of("", "Dear Bob", "{\"a\": 1}", "{\"encoded\": ", "0a0")) {
            Ran ran = mesh("receipt", "import", saved("note.txt", text.getBytes(StandardCharsets.UTF_8)));
            assertThat(ran.status()).as(text).isEqualTo(1);
            assertThat(ran.err()).contains("note.txt holds no receipt: ").hasLineCount(1);
        }
        assertThat(mesh("receipt", "show", "nothing").err()).contains("is neither a file nor a receipt's id");
        assertThat(node.calls()).isEmpty();
    }

    @Test
    void idsAreReadInCapitalsAndWithSpaceAboutThem() {
        String typed = " " + ID.toUpperCase(Locale.ROOT) + "\n";
        node.on("GET ceremony/" + ID, 200, "{\"ceremonyId\":\"" + ID + "\",\"state\":\"complete\"}")
                .on("POST receipts", 201, "{\"receipt\":" + SHOWN + "}")
                .on("POST ceremony", 201, "{\"ceremonyId\":\"" + ID + "\"}");

        assertThat(mesh("receipt", "show", typed).status()).isZero();
        assertThat(mesh("receipt", "verify", typed).status()).isZero();
        assertThat(mesh("ceremony", "status", typed).out()).startsWith("ceremony  " + ID);
        assertThat(mesh("receipt", "prove", "--capsule", typed, "--kind", "Executed")
                        .status())
                .isZero();
        assertThat(sent()).isEqualTo("{\"capsuleId\":\"" + ID + "\",\"kind\":\"executed\"}");
        String address = KEY.nodeId().onionAddress().text();
        mesh("ceremony", "start", "tiny", "--participant", "https://" + address.toUpperCase(Locale.ROOT) + "/");
        assertThat(sent()).contains("[\"" + address + "\"]");
    }
}
