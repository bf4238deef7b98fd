package org.nonos.mesh.admin.zone;

import java.util.List;

/**
 * What a named zone remembers of its last share.
 *
 * @param paths on the machine of the command; empty if unknown
 * @param excludes gitignore patterns that the node applies to every version
 * @param noTimes whether the command leaves modification times out
 */
public record SourceJson(List<String> paths, List<String> excludes, boolean noTimes) {
    public static final SourceJson NONE = new SourceJson(List.of(), List.of(), false);

    @Override
    public String toString() {
        return "SourceJson[]";
    }
}
