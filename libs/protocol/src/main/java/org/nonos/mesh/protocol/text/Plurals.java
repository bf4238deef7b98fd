package org.nonos.mesh.protocol.text;

/** Makes the words of a message agree with a number. */
public final class Plurals {
    private Plurals() {}

    /** Returns "1 file" or "2 files", for a noun whose plural adds an s. */
    public static String count(long number, String noun) {
        return count(number, noun, noun + "s");
    }

    /** Returns "1 copy" or "2 copies". The two forms may include a verb, as "node is" and "nodes are" do. */
    public static String count(long number, String one, String many) {
        return number + " " + form(number, one, many);
    }

    /** Returns the form that agrees with the number, without the number. */
    public static String form(long number, String one, String many) {
        return number == 1 || number == -1 ? one : many;
    }
}
