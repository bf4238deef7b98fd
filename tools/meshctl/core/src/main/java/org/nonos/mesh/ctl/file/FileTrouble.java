package org.nonos.mesh.ctl.file;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.install.FileText;

/** What stands between a command and a file, in a sentence. */
public final class FileTrouble {

    private FileTrouble() {}

    public static CtlFailure reading(Path file, IOException e) {
        return new CtlFailure(
                ExitCode.NOT_FOUND,
                e instanceof NoSuchFileException
                        ? "there is no file " + file
                        : "cannot read " + file + ": " + FileText.why(e));
    }

    public static CtlFailure writing(Path file, IOException e) {
        return new CtlFailure(ExitCode.FAILED, "cannot write " + file + ": " + FileText.why(e));
    }

    /** Describes a failure whose file only the exception knows. */
    public static String sentence(IOException e) {
        return FileText.sentence(e);
    }
}
