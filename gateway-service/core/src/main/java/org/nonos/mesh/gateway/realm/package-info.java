/** A closed mesh admits only holders of a realm key. {@code RealmGate} has the current keys, {@code KeyHandshake} proves them on a link,
 * and {@code RosterExchange} fills the {@code KeyRoster}, which tells the operator who holds which key. */
@NullMarked
package org.nonos.mesh.gateway.realm;

import org.jspecify.annotations.NullMarked;
