package org.nonos.mesh.state.api;

/** Builds the limits of a test by name. */
public final class LimitsBuilder {
    private int maxManifests = 50_000;
    private int maxReceipts = 100_000;
    private int maxHolders = 100_000;
    private int maxHoldersPerCapsule = 32;
    private int maxRunning = 256;
    private int legWindow = 16;
    private int maxGenerations = 32;
    private int proofUnitsPerSecond = 512;
    private int proofBurstUnits = 2_048;

    public LimitsBuilder maxManifests(int maxManifests) {
        this.maxManifests = maxManifests;
        return this;
    }

    public LimitsBuilder maxReceipts(int maxReceipts) {
        this.maxReceipts = maxReceipts;
        return this;
    }

    public LimitsBuilder maxHolders(int maxHolders) {
        this.maxHolders = maxHolders;
        return this;
    }

    public LimitsBuilder maxHoldersPerCapsule(int maxHoldersPerCapsule) {
        this.maxHoldersPerCapsule = maxHoldersPerCapsule;
        return this;
    }

    public LimitsBuilder maxRunning(int maxRunning) {
        this.maxRunning = maxRunning;
        return this;
    }

    public LimitsBuilder legWindow(int legWindow) {
        this.legWindow = legWindow;
        return this;
    }

    public LimitsBuilder maxGenerations(int maxGenerations) {
        this.maxGenerations = maxGenerations;
        return this;
    }

    public LimitsBuilder proofUnitsPerSecond(int proofUnitsPerSecond) {
        this.proofUnitsPerSecond = proofUnitsPerSecond;
        return this;
    }

    public LimitsBuilder proofBurstUnits(int proofBurstUnits) {
        this.proofBurstUnits = proofBurstUnits;
        return this;
    }

    public Limits build() {
        return new Limits(
                1L << 30,
                maxManifests,
                maxReceipts,
                maxHolders,
                maxHoldersPerCapsule,
                maxRunning,
                4,
                64,
                256,
                legWindow,
                maxGenerations,
                2,
                4_096,
                1_024,
                64,
                4,
                proofUnitsPerSecond,
                proofBurstUnits);
    }
}
