package org.nonos.mesh.admin.run;

import org.nonos.mesh.admin.Call;
import org.nonos.mesh.admin.Content;
import org.nonos.mesh.admin.NoContent;
import org.nonos.mesh.admin.Page;
import org.nonos.mesh.admin.PagedList;
import org.nonos.mesh.admin.receipt.ReceiptJson;

/** The calls for running and serving capsules. */
public final class RunApi {

    private RunApi() {}

    /** Fetches a capsule if necessary, and describes it without running it. */
    public static Call<RunnableJson> inspect(String capsuleId) {
        return Call.post(RunnableJson.class, "capsules/{id}/inspection", capsuleId)
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /** Runs a program with at most 16 MiB of input. */
    public static Call<RunJson> start(String capsuleId, byte[] input, RunOptions options) {
        Call<RunJson> call = Call.post(RunJson.class, "capsules/{id}/runs", capsuleId)
                .query("allow", options.allow())
                .query("seconds", options.seconds())
                .query("steps", options.steps())
                .query("argv0", options.programName());
        for (String variable : options.environment()) {
            call = call.query("env", variable);
        }
        for (String argument : options.arguments()) {
            call = call.query("arg", argument);
        }
        return call.bytes(input).repeatable();
    }

    /** Runs a program with a tar archive of at most 16 MiB: its file {@code stdin} is the input, its folder {@code in} becomes /in. */
    public static Call<RunJson> startWithFiles(String capsuleId, byte[] archive, RunOptions options) {
        return start(capsuleId, archive, options).query("archive", true);
    }

    /** How far the node is with preparing a capsule. */
    public static Call<PreparationJson> preparation(String capsuleId) {
        return Call.get(PreparationJson.class, "capsules/{id}/preparation", capsuleId);
    }

    /** The last runs, the newest first. */
    public static Call<Page<RunJson>> list() {
        return Call.page(RunJson.class, "runs");
    }

    /** One run. */
    public static Call<RunJson> show(String runId) {
        return Call.get(RunJson.class, "runs/{id}", runId);
    }

    /** One run, once it is over or after 10 s. */
    public static Call<RunJson> await(String runId) {
        return show(runId).query("wait", true);
    }

    /** Ends a run, and any other of the same program. */
    public static Call<NoContent> stop(String runId) {
        return Call.delete("runs/{id}", runId);
    }

    /** Standard output of a run that is over. */
    public static Call<Content> output(String runId) {
        return Call.get(Content.class, "runs/{id}/output", runId);
    }

    /** Standard error of a run that is over. */
    public static Call<Content> errors(String runId) {
        return output(runId).query("errors", true);
    }

    /** What a run that is over left in /out, as a ZIP. */
    public static Call<Content> files(String runId) {
        return Call.get(Content.class, "runs/{id}/files", runId);
    }

    /** Publishes a run's record, with arguments and input, and attests it. */
    public static Call<ReceiptJson> attest(String runId) {
        return Call.post(ReceiptJson.class, "runs/{id}/receipt", runId);
    }

    /** Repeats the run that a receipt attests, and compares. */
    public static Call<RerunJson> rerun(String receiptId) {
        return rerun(receiptId, "");
    }

    /** @param allow is {@code unconfined} if the program may run on a system without a sandbox, and otherwise empty */
    public static Call<RerunJson> rerun(String receiptId, String allow) {
        return Call.post(RerunJson.class, "receipts/{id}/rerun", receiptId)
                .query("allow", allow, "")
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /** Serves a site or web capsule at an onion address, or at the node's own. */
    public static Call<RunningJson> serve(String capsuleId, String allow, boolean atNode) {
        return Call.post(RunningJson.class, "capsules/{id}/service", capsuleId)
                .query("allow", allow)
                .query("atNode", atNode)
                .timeout(Call.LONG_TIMEOUT)
                .repeatable();
    }

    /**
     * Reserves a capsule name for the site in one local folder.
     *
     * @param folderHash the SHA-256 of its path
     * @param replace otherwise a name that another folder has is a {@code conflict}
     */
    public static Call<NoContent> claimSiteName(String name, String folderHash, boolean replace) {
        return Call.put(NoContent.class, "runtime/site-names")
                .query("name", name)
                .query("folder", folderHash)
                .query("replace", replace, false);
    }

    /** What the node runs, and what an outside runtime reports. */
    public static PagedList<RunningJson> running() {
        return new PagedList<>(RunningJson.class, "runtime/capsules");
    }

    /** One running capsule. */
    public static Call<RunningJson> running(String capsuleId) {
        return Call.get(RunningJson.class, "runtime/capsules/{id}", capsuleId);
    }

    /** Reports that an outside runtime runs a capsule. */
    public static Call<NoContent> report(String capsuleId, RunningReport report) {
        return Call.put(NoContent.class, "runtime/capsules/{id}", capsuleId).json(report);
    }

    /** Stops a capsule, or withdraws the report of it. */
    public static Call<NoContent> stopCapsule(String capsuleId) {
        return Call.delete("runtime/capsules/{id}", capsuleId);
    }

    /** Standard error of a served capsule. */
    public static Call<Content> log(String capsuleId) {
        return Call.get(Content.class, "runtime/capsules/{id}/logs", capsuleId);
    }
}
