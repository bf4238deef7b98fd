package org.nonos.mesh.ctl.view;

import org.nonos.mesh.install.FileText;

/** What another node has written, made fit for a terminal. */
public final class PeerText {

    private PeerText() {}

    public static String plain(CharSequence text) {
        return FileText.plain(text);
    }
}
