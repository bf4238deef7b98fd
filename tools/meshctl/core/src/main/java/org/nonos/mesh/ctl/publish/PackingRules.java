package org.nonos.mesh.ctl.publish;

import java.util.List;

/**
 * Says what of a folder goes into a capsule.
 *
 * @param excludes are gitignore patterns, which take priority over those of .meshignore files
 * @param includes are gitignore patterns for the files that go along although they look secret
 * @param includeSecrets whether all files that look secret go along
 * @param keepLinks whether links are stored without copies, wherever they lead
 */
public record PackingRules(List<String> excludes, List<String> includes, boolean includeSecrets, boolean keepLinks) {

    public PackingRules(List<String> excludes, boolean includeSecrets) {
        this(excludes, List.of(), includeSecrets, false);
    }
}
