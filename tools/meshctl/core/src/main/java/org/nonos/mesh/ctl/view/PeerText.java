package org.nonos.mesh.ctl.view;

import java.util.regex.Pattern;

/** What another node has written, made fit for a terminal. */
public final class PeerText {

    /** With these a stranger's text could break its row, or turn what stands beside it around. */
    private static final Pattern LAYOUT =
            Pattern.compile("[\\p{Cc}\\x{061c}\\x{200e}\\x{200f}\\x{2028}-\\x{202e}\\x{2066}-\\x{2069}]");

    private PeerText() {}

    public static String plain(CharSequence text) {
        return LAYOUT.matcher(text).replaceAll("?").strip();
    }
}
