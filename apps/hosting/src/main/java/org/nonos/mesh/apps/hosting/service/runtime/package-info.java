/** Has capsules run in sandboxes, serves those that are sites, and makes and checks the records of runs. */
@NullMarked
package org.nonos.mesh.apps.hosting.service.runtime;

import org.jspecify.annotations.NullMarked;
