package org.nonos.mesh.gateway.service.web.health;

import java.util.List;
import org.nonos.mesh.admin.node.DiskJson;
import org.nonos.mesh.admin.node.LayerJson;
import org.nonos.mesh.admin.node.ProcessJson;

/**
 * This report holds what the layers have said about themselves, and what the gateway concludes from it.
 *
 * @param hasRuntime whether the capsule runtime is a separate service
 */
public record HealthReport(
        List<LayerJson> layers, List<ProcessJson> processes, List<DiskJson> disks, boolean hasRuntime) {}
