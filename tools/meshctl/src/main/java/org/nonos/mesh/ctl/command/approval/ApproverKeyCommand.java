package org.nonos.mesh.ctl.command.approval;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.Callable;
import org.nonos.mesh.approval.ApproverKey;
import org.nonos.mesh.approval.Armor;
import org.nonos.mesh.ctl.approval.ApprovalFiles;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.FileTrouble;
import org.nonos.mesh.platform.file.DurableFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "key",
        mixinStandardHelpOptions = true,
        description = "Makes a maintainer's key, and writes its public half to FILE.pub.")
final class ApproverKeyCommand implements Callable<Integer> {

    @Parameters(paramLabel = "FILE", description = "Write the private key to this new file.")
    Path file = Path.of("");

    @Option(names = "--passphrase", description = "Ask for a passphrase, and encrypt the key with it.")
    boolean asks;

    @Mixin
    PassphraseOption passphrase = new PassphraseOption();

    @Override
    public Integer call() {
        Path publicFile = Path.of(file + ".pub");
        for (Path each : List.of(file, publicFile)) {
            if (Files.exists(each, LinkOption.NOFOLLOW_LINKS)) {
                throw new CtlFailure(
                        ExitCode.FAILED, each + " exists, and a key is never replaced; choose another name");
            }
        }
        SecureRandom random = new SecureRandom();
        ApproverKey key = ApproverKey.generate(random);
        boolean sealed = asks || passphrase.file != null;
        byte[] body = sealed ? key.encodeSealed(passphrase.readNew(), random) : key.encodeSecret();
        try {
            DurableFiles.create(file, Armor.PRIVATE_KEY.wrap(body).getBytes(US_ASCII));
        } catch (IOException e) {
            throw FileTrouble.writing(file, e);
        }
        ApprovalFiles.write(publicFile, Armor.PUBLIC_KEY, key.publicKey().toArray());
        System.out.println("member     " + ApproverKey.fingerprint(key.publicKey()));
        System.err.println("give " + publicFile + " to whoever makes the policy, and keep " + file + " secret"
                + (sealed ? "" : "; it is not encrypted, because --passphrase was not given"));
        return ExitCode.OK;
    }
}
