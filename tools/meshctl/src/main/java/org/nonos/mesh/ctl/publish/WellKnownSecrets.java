package org.nonos.mesh.ctl.publish;

import org.nonos.mesh.zone.selection.CredentialFiles;

/** {@link CredentialFiles} for files on this disk. */
final class WellKnownSecrets {
    private WellKnownSecrets() {}

    static boolean isSecret(ScannedFile file) {
        return CredentialFiles.isSecret(FolderSelection.nameOf(file.version().path()), file.privateKey());
    }

    static boolean isPrivateKey(byte[] head, int length) {
        return CredentialFiles.isPrivateKey(head, length);
    }
}
