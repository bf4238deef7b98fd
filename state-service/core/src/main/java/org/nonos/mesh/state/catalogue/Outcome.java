package org.nonos.mesh.state.catalogue;

/** What became of a record that was offered to one of the tables. */
public enum Outcome {
    NEW,
    KNOWN,
    /** Its time is over. */
    OVER,
    /** There are as many as are kept, and by the rule this is not one of them. */
    GIVES_WAY
}
