/**
 * Runs the compiled tests for {@code ./mesh test} and CI. Maven would start a JVM for each module, and only after the tests of all its
 * dependencies, which repeats the JIT compiler's work and leaves processors idle.
 *
 * <p>{@code TestRunner} reads the {@code Selection} from its arguments, and starts a {@code TestJvm} for each line of {@code tests/jvms}. In
 * that JVM, {@code JUnitMain} runs the classes, and {@code ClassReporter} prints their results and writes the reports that Maven would write.
 */
@NullMarked
package org.nonos.mesh.tests.runner;

import org.jspecify.annotations.NullMarked;
