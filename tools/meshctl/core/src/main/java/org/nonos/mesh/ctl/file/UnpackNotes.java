package org.nonos.mesh.ctl.file;

import java.util.zip.ZipException;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.install.FileText;
import org.nonos.mesh.install.unpack.Unpacking;

/** Tells the user how an {@link Unpacking} has ended. */
public final class UnpackNotes {
    private UnpackNotes() {}

    public static void print(Unpacking.Written written) {
        if (written.linksCopied()) {
            System.err.println(
                    "note: symbolic links cannot be created here, so copies of their targets take their place");
        }
        LinkNotes.leaving(written.leavingLinks());
        written.substitutes().forEach(FileText::noteSubstitute);
    }

    public static CtlFailure failure(ZipException refusal) {
        return new CtlFailure(ExitCode.FAILED, Unpacking.sentence(refusal));
    }
}
