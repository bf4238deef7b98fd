package org.nonos.mesh.ctl.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.nonos.mesh.ctl.publish.FolderCapsule;
import org.nonos.mesh.ctl.publish.FolderSelection;
import org.nonos.mesh.ctl.publish.ScannedFolder;
import org.nonos.mesh.protocol.secret.KnownSecrets;

/** The demo's capsule: a program that greets, assembled here so that no compiler is needed, and enough data to watch it travel. */
public final class DemoProgram {
    public static final String GREETING = "hello from a capsule\n";
    private static final int DATA_BYTES = 40_000_000;
    private static final HexFormat HEX = HexFormat.of();

    private DemoProgram() {}

    /** Into a new folder below this one; answers the packed capsule. */
    public static Path pack(Path scratch) throws IOException {
        Path folder = Files.createDirectories(scratch.resolve("hello"));
        byte[] data = new byte[DATA_BYTES];
        new SplittableRandom(1).nextBytes(data);
        Files.write(folder.resolve("data"), data);
        Files.write(folder.resolve("main.wasm"), module());
        Path packed = scratch.resolve("hello" + FolderCapsule.ENDING);
        FolderSelection all = FolderSelection.of(folder, List.of(), false);
        try (InputStream capsule = new FolderCapsule(ScannedFolder.scan(all, KnownSecrets.NONE, _ -> {}))) {
            Files.copy(capsule, packed, StandardCopyOption.REPLACE_EXISTING);
        }
        return packed;
    }

    /** {@code _start} calls {@code fd_write(1, 0, 1, 0)}; at address 0 stands where the greeting is, and how long. */
    public static byte[] module() {
        String types = "01" + sized("02" + "60047f7f7f7f017f" + "600000");
        String imports = "02" + sized("01" + sized(text("wasi_snapshot_preview1")) + sized(text("fd_write")) + "0000");
        String functionAndMemory = "03" + sized("0101") + "05" + sized("010001");
        String exports = "07" + sized("02" + sized(text("_start")) + "0001" + sized(text("memory")) + "0200");
        String code = "0a" + sized("01" + sized("00" + "4101410041014100" + "10001a0b"));
        String data =
                "0b" + sized("010041000b" + sized("08000000%02x000000".formatted(GREETING.length()) + text(GREETING)));
        return HEX.parseHex("0061736d01000000" + types + imports + functionAndMemory + exports + code + data);
    }

    private static String text(String text) {
        return HEX.formatHex(text.getBytes(UTF_8));
    }

    /** Of fewer than 128 bytes. */
    private static String sized(String digits) {
        return HEX.toHexDigits((byte) (digits.length() / 2)) + digits;
    }
}
