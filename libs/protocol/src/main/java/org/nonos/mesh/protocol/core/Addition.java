package org.nonos.mesh.protocol.core;

/** An input by which one of this node's users adds something to the layer's store. It is refused at once while the disk is full. */
public interface Addition {}
