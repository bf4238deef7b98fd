package org.nonos.mesh.platform.name;

/** A file or folder that is saved under another path than its sender's. Both paths are a stranger's text. */
public record Substitute(String path, String localPath, Reason reason) {
    public enum Reason {
        CHARACTER("a character in it is not allowed"),
        RESERVED("the name is reserved, or ends in a dot or space"),
        LONG_NAME("the name is too long"),
        LONG_PATH("the path is too long"),
        COLLISION("it would be taken for another name");

        private final String text;

        Reason(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }
}
