package org.nonos.mesh.kit.groth16;

import org.nonos.mesh.kit.local.LocalChannels;
import org.nonos.mesh.kit.local.Watch;
import org.nonos.mesh.local.ceremony.KeysView;
import org.nonos.mesh.proof.groth16.KeyTable;

/** @deprecated the earlier name of {@link KeySubscription} */
@Deprecated
public final class KeyLine {

    private final KeySubscription subscription;

    public KeyLine(KeyTable table) {
        this.subscription = new KeySubscription(table);
    }

    public static Watch<KeysView> watch(LocalChannels channels, KeyTable table) {
        return KeySubscription.watch(channels, table);
    }

    public static Watch<KeysView> watch(LocalChannels channels, KeyTable table, Runnable changed) {
        return KeySubscription.watch(channels, table, changed);
    }

    public void accept(KeysView view) {
        subscription.accept(view);
    }
}
