package org.nonos.mesh.capsule;

/** What is to run a module, or has run it. A run comes to the same on each. */
public enum Engine {
    /** Only asked for: the runner chooses. */
    QUICKEST,
    /** Starts at once, and is a hundred times slower. */
    INTERPRETER,
    /** The module, compiled for the JVM. */
    BYTECODE,
    /** Only answered: bytecode, but with functions that are too large for it interpreted. Such a run gets no receipt. */
    MIXED,
    /** The module, compiled to machine code by V8. Only in a confined runner. */
    NATIVE
}
