/** A mirror: stores others' packs by consent, audits the other mirrors, and replaces those that are lost. */
@NullMarked
package org.nonos.mesh.gateway.zone.mirror;

import org.jspecify.annotations.NullMarked;
