package org.nonos.mesh.ctl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.nonos.mesh.admin.follow.WriterMessageJson;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.rollout.RolloutCore;
import org.nonos.mesh.rollout.RolloutInput;
import org.nonos.mesh.rollout.RolloutPolicy;
import org.nonos.mesh.rollout.Work;
import org.nonos.mesh.rollout.writer.WriterCodec;
import org.nonos.mesh.rollout.writer.WriterReply;
import org.nonos.mesh.rollout.writer.WriterRequest;
import tools.jackson.databind.json.JsonMapper;

/** Answers the writer of a shared folder for a {@link FakeNode}. It runs the real rollout core, but makes no lookups of its own. */
final class FakeFollow {

    /** Whether the session is lost during the next download, as in a restart of the node. */
    volatile boolean restarts;

    private RolloutCore core;
    private byte[] ledger;

    /** Returns nothing for a notice, or if no writer has attached. */
    synchronized Optional<String> answer(byte[] body) {
        Optional<WriterRequest> request = WriterCodec.read(
                JsonMapper.shared().readValue(body, WriterMessageJson.class).message(), WriterRequest.class);
        Clocks now = Clocks.at(System.currentTimeMillis());
        if (request.orElse(null) instanceof WriterRequest.Attach attach) {
            core = new RolloutCore(
                    attach.state(),
                    new RolloutPolicy(attach.spec().delay(), false, 60_000, 60_000),
                    new Random(1),
                    now);
            ledger = attach.ledger();
        }
        return request.filter(_ -> core != null)
                .map(it -> new WriterMessageJson(WriterCodec.VERSION, WriterCodec.write(reply(it, now))))
                .map(JsonMapper.shared()::writeValueAsString);
    }

    private WriterReply reply(WriterRequest request, Clocks now) {
        List<Work> handed = new ArrayList<>();
        if (request instanceof WriterRequest.Report(RolloutInput input)) {
            core.step(input, now, _ -> {});
        } else if (request instanceof WriterRequest.Advance) {
            core.step(new RolloutInput.Tick(), now, effect -> {
                if (effect instanceof Work work) {
                    handed.add(work);
                }
            });
        }
        WriterReply reply = new WriterReply(
                core.status(now),
                ledger,
                handed.stream().findFirst(),
                handed.isEmpty() ? core.idleMillis(now) : 0,
                Optional.empty(),
                0,
                Optional.empty(),
                new byte[0],
                Optional.empty());
        if (restarts && handed.stream().anyMatch(it -> it.step() == Work.Step.SWITCH)) {
            restarts = false;
            core = null;
        }
        return reply;
    }
}
