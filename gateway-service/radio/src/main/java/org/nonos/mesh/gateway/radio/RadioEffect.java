package org.nonos.mesh.gateway.radio;

import java.util.List;
import org.nonos.mesh.protocol.air.Cargo;
import org.nonos.mesh.protocol.air.ObjectHead;
import org.nonos.mesh.protocol.identity.NodeId;

/** What a {@link Receiver} wants done, in order. */
public sealed interface RadioEffect {

    /** Add it to the object's journal. */
    record Keep(SignedSymbol symbol) implements RadioEffect {}

    /** The object's journal can go. */
    record Forget(ObjectHead head) implements RadioEffect {}

    /** For the layer that it belongs to. Its journal stays until that has taken it. */
    record Whole(ObjectHead head, Cargo cargo) implements RadioEffect {}

    /** A station is new on the port, or does not hear this one. */
    record News(String port) implements RadioEffect {}

    /** It may be in the same network. */
    record Dial(NodeId station, List<String> endpoints) implements RadioEffect {}

    record Refused(String reason) implements RadioEffect {}
}
