package org.nonos.mesh.admin.radio;

/**
 * A modem or receiver.
 *
 * @param trouble empty while it works
 * @param airtimeUsedMillis in the last hour
 */
public record RadioPortJson(
        String name,
        String address,
        String trouble,
        boolean transmits,
        long framesIn,
        long framesOut,
        long airtimeUsedMillis,
        long airtimeLeftMillis) {}
