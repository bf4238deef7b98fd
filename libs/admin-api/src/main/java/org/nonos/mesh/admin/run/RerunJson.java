package org.nonos.mesh.admin.run;

/**
 * The result of repeating an attested run.
 *
 * @param verdict same, differs or cannot-tell
 */
public record RerunJson(String verdict, String sentence, String recordId) {}
