package org.nonos.mesh.state.api;

/** Says whose new public records the disk has room for. */
public enum RecordRoom {
    ALL,

    /** The records have used up their share of the disk. Only nodes with some trust or a verified address can add more. */
    ESTABLISHED,

    /** The disk is almost full. */
    OWN
}
