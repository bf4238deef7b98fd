package org.nonos.mesh.simulator.mesh;

/**
 * What a run is to be.
 *
 * @param natShare of nodes that nobody can dial
 * @param loss share of frames that are lost and sent again
 * @param publishMillis between two publications in the whole mesh; as often somebody fetches
 */
record RunPlan(
        int nodes,
        long millis,
        long seed,
        double natShare,
        double loss,
        long publishMillis,
        MeshSettings settings,
        Scenario scenario) {}
