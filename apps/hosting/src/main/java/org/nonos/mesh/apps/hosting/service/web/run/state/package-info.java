/** The capsules that run on this node. OpenAPI lists them under the topic "state". */
@NullMarked
package org.nonos.mesh.apps.hosting.service.web.run.state;

import org.jspecify.annotations.NullMarked;
