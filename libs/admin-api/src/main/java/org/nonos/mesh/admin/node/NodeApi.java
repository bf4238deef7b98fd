package org.nonos.mesh.admin.node;

import java.util.Map;
import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.Page;

/** The calls for status, diagnostics and settings of the node itself. */
public final class NodeApi {

    private NodeApi() {}

    /** The node and its layers; answers even while a layer is down. */
    public static Call<StatusJson> status() {
        return Call.get(StatusJson.class, "status");
    }

    /** Checks reachability, router, clock and fetches. */
    public static Call<DiagnosisJson> diagnosis() {
        return Call.get(DiagnosisJson.class, "doctor");
    }

    /** Like {@link #diagnosis}, but first measures how fast the linked members send, which takes up to 15 seconds. */
    public static Call<DiagnosisJson> measuredDiagnosis() {
        return diagnosis().query("measure", true);
    }

    /** Returns whether the mesh is closed, and which members hold which realm keys. */
    public static Call<RealmJson> realm() {
        return Call.get(RealmJson.class, "realm");
    }

    /** Returns the beacons that this node has heard, and the reason for its own interval. */
    public static Call<BeaconsJson> beacons() {
        return Call.get(BeaconsJson.class, "beacons");
    }

    /** Returns gossip's lanes and queues, and each peer's delay with its reason. */
    public static Call<GossipJson> gossip() {
        return Call.get(GossipJson.class, "gossip");
    }

    /** The state roots, and which peers agree. */
    public static Call<RootsJson> roots() {
        return Call.get(RootsJson.class, "state");
    }

    /** Lists all settings that the node's services were given. */
    public static Call<Page<SettingJson>> settings() {
        return Call.page(SettingJson.class, "settings");
    }

    /** Has every service read its settings as its next start would, with these changes by key or by environment variable. */
    public static Call<SettingsVerdictJson> checkSettings(Map<String, String> changes) {
        return Call.post(SettingsVerdictJson.class, "settings/check").json(new SettingChangesJson(changes));
    }

    /** Replaces the token of the kind {@code admin} or {@code read}. The old token stops working at once. */
    public static Call<NewTokenJson> replaceToken(String kind) {
        return Call.post(NewTokenJson.class, "tokens/{kind}/replace", kind);
    }

    /** Byte counts of the last hour. */
    public static Call<Page<TrafficJson>> traffic() {
        return Call.page(TrafficJson.class, "traffic");
    }

    /** Encodes a link or ticket as a QR code. */
    public static Call<QrCodeJson> qrCode(String text) {
        return Call.post(QrCodeJson.class, "qr-codes").json(new NewQrCodeJson(text));
    }

    /** Sets the log level of a layer, or of {@code all}, until the next start. */
    public static Call<NoContent> setLogLevel(String layer, String level) {
        return Call.put(NoContent.class, "log-levels/{layer}", layer).json(new LogLevelJson(level));
    }
}
