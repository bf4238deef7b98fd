package org.nonos.mesh.admin.rollout;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** @param approvals holds the text of each file that {@code mesh approval sign} has written, and is required */
public record ApprovalsJson(@Nullable List<String> approvals) {}
