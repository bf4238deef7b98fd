/** Every store of a node under faults of the disk and the clock. */
package org.nonos.mesh.tests.stores;
