/** What linked nodes owe each other: accounts, cheques, credit, clearing in rings, bills. See docs/spec/fees.md. */
@NullMarked
package org.nonos.mesh.trust.fee;

import org.jspecify.annotations.NullMarked;
