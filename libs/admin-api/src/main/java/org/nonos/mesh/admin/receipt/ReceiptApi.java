package org.nonos.mesh.admin.receipt;

import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.PagedList;

/** The calls for proof receipts. */
public final class ReceiptApi {

    private ReceiptApi() {}

    /** Lists the stored receipts. {@code where("capsule", id)} keeps those about one capsule. */
    public static PagedList<ReceiptJson> list() {
        return new PagedList<>(ReceiptJson.class, "receipts");
    }

    /** One receipt, with what it proves. */
    public static Call<ReceiptJson> show(String receiptId) {
        return Call.get(ReceiptJson.class, "receipts/{id}", receiptId);
    }

    /** How gossip verified a recent receipt. */
    public static Call<VerificationJson> verification(String receiptId) {
        return Call.get(VerificationJson.class, "receipts/{id}/verification", receiptId);
    }

    /** Attests that the node executed, published, relayed or seeded a capsule. */
    public static Call<MadeReceiptJson> prove(String capsuleId, String kind) {
        return prove(new NewReceiptJson(capsuleId, kind));
    }

    /** Does the same, and can also ask for a named receipt or insist on an anonymous one. */
    public static Call<MadeReceiptJson> prove(NewReceiptJson receipt) {
        return Call.post(MadeReceiptJson.class, "receipts").json(receipt);
    }

    /** Verifies a receipt given in hexadecimal digits; stores nothing. */
    public static Call<VerdictJson> verify(String encoded) {
        return Call.post(VerdictJson.class, "receipts/verify")
                .json(new EncodedJson(encoded))
                .repeatable();
    }

    /** Verifies, stores and gossips a receipt given in hexadecimal digits. */
    public static Call<ReceiptJson> importReceipt(String encoded) {
        return Call.post(ReceiptJson.class, "receipts/import").json(new EncodedJson(encoded));
    }

    /** A stored receipt with all that verifies it offline. */
    public static Call<EncodedJson> export(String receiptId) {
        return Call.get(EncodedJson.class, "receipts/{id}/export", receiptId);
    }

    /** Returns the line with which the evidence for the host's run of this capsule must begin. */
    public static Call<RunStatementJson> runStatement(String capsuleId) {
        return Call.get(RunStatementJson.class, "capsules/{id}/run-statement", capsuleId);
    }
}
