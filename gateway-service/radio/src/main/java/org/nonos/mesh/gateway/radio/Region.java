package org.nonos.mesh.gateway.radio;

import java.util.Locale;

/**
 * A band and what its rules allow. Europe: ERC/REC 70-03, annex 1. USA: 47 CFR 15.247, digital modulation of 500 kHz. Where no law
 * limits the time on air, a station takes half of it at most. Where the limits are not known to us, it only listens.
 */
public enum Region {
    EU868(869_525_000, 125_000, 27, 100),
    EU865(866_500_000, 125_000, 14, 10),
    US915(914_250_000, 500_000, 26, 500),
    AS923(923_200_000, 125_000, 0, 0),
    IN865(865_062_500, 125_000, 0, 0),
    /** The licensed operator chooses frequency and power at the transceiver. */
    AMATEUR(0, 0, 0, 500);

    final int frequencyHertz;
    final int bandwidthHertz;
    final int mostPowerDbm;

    /** Of each hour. */
    final int airtimePermille;

    Region(int frequencyHertz, int bandwidthHertz, int mostPowerDbm, int airtimePermille) {
        this.frequencyHertz = frequencyHertz;
        this.bandwidthHertz = bandwidthHertz;
        this.mostPowerDbm = mostPowerDbm;
        this.airtimePermille = airtimePermille;
    }

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
