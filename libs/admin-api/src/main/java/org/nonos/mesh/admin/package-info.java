/**
 * A typed client of a node's admin REST API. Each subpackage holds the records of one topic, and a class with its calls.
 *
 * {@snippet :
 * try (AdminClient node = AdminClient.ofDataFolder(data)) {
 *     String address = node.send(NodeApi.status()).onionAddress();
 *     long held = node.list(CapsuleApi.list()).filter(CapsuleJson::held).count();
 * }
 * }
 */
@NullMarked
package org.nonos.mesh.admin;

import org.jspecify.annotations.NullMarked;
