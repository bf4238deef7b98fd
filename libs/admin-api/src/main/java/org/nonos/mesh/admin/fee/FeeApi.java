package org.nonos.mesh.admin.fee;

import org.nonos.mesh.admin.Call;

/** The calls for earnings, accounts, bills and the market for priority. */
public final class FeeApi {

    private FeeApi() {}

    /** Earnings, accounts and bills. */
    public static Call<FeesJson> statement() {
        return Call.get(FeesJson.class, "fees");
    }

    /** Which relays accept each fare, and what it costs. */
    public static Call<MarketJson> market() {
        return Call.get(MarketJson.class, "market");
    }

    /** Bills a linked peer for the largest round sum that it owes. */
    public static Call<BillJson> bill(String peer) {
        return Call.post(BillJson.class, "fees/bills").json(new NewBillJson(peer));
    }

    /** Has the wallet program pay a peer's bill, regardless of the daily limit. */
    public static Call<BillJson> pay(String billId) {
        return Call.post(BillJson.class, "fees/bills/{id}/payment", billId);
    }

    /** Marks one of the node's own bills as paid; cannot be undone. */
    public static Call<BillJson> markPaid(String billId) {
        return Call.put(BillJson.class, "fees/bills/{id}/paid", billId);
    }
}
