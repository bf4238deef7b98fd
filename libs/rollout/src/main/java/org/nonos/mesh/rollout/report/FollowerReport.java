package org.nonos.mesh.rollout.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nonos.mesh.protocol.wire.ByteReader;
import org.nonos.mesh.protocol.wire.ByteWriter;
import org.nonos.mesh.protocol.wire.Bytes32;
import org.nonos.mesh.zone.ZoneVersion;

/**
 * Says how one follower stands with its label. The constructor shortens texts that are too long, and replaces their control characters.
 *
 * @param name lets people tell their servers apart; the follower chooses it, so it proves nothing
 * @param action {@code start}, {@code seed} or {@code folder}
 * @param wanted the capsule that the follower last saw under the label
 * @param version the publisher's text for the running capsule
 * @param attempt the zone's version under which the follower refused the wanted capsule; it has no meaning in other states
 * @param reason says why the wanted capsule does not run, or is a warning, or is empty
 */
public record FollowerReport(
        String name,
        String action,
        State state,
        Optional<Bytes32> wanted,
        Optional<Bytes32> running,
        String version,
        ZoneVersion attempt,
        String reason,
        FollowerDetails details) {
    private static final int MAX_TEXT_BYTES = 64;
    private static final int MAX_ACTION_BYTES = 8;
    private static final int MAX_REASON_BYTES = 440;

    /** The details need this much more room than the longest reason leaves. */
    private static final int DETAILS_BYTES = 24;

    private static final Pattern NAME = Pattern.compile("\\w[\\w./:@-]{0," + (MAX_TEXT_BYTES - 1) + "}");

    public static final String NAME_RULE =
            "a server's name has 1 to 64 letters, digits and the signs . _ - / : @, and begins with a letter or digit";

    /** Says how far the follower has come with the wanted capsule. */
    public enum State {
        UPDATING,
        WAITING,
        CURRENT,
        FAILED
    }

    /** A state's position here is its number on the wire. */
    private static final List<State> STATES = List.of(State.UPDATING, State.WAITING, State.CURRENT, State.FAILED);

    public FollowerReport {
        name = fit(name, MAX_TEXT_BYTES);
        action = fit(action, MAX_ACTION_BYTES);
        version = fit(version, MAX_TEXT_BYTES);
        reason = fit(reason, MAX_REASON_BYTES);
    }

    /** Makes a report without details. */
    public FollowerReport(
            String name,
            String action,
            State state,
            Optional<Bytes32> wanted,
            Optional<Bytes32> running,
            String version,
            ZoneVersion attempt,
            String reason) {
        this(name, action, state, wanted, running, version, attempt, reason, FollowerDetails.NONE);
    }

    public FollowerReport with(FollowerDetails other) {
        return new FollowerReport(name, action, state, wanted, running, version, attempt, reason, other);
    }

    /** Returns this report for a follower that waits for the stated reason. */
    public FollowerReport waiting(String why) {
        return new FollowerReport(name, action, State.WAITING, wanted, running, version, attempt, why, details);
    }

    /** Returns this report with a problem that does not keep the release from running. */
    public FollowerReport warning(String problem) {
        return new FollowerReport(name, action, state, wanted, running, version, attempt, problem, details);
    }

    /** Returns whether an operator may choose this name. */
    public static boolean isName(String typed) {
        return NAME.matcher(typed).matches();
    }

    /** Returns this report with a refusal that happened under that version of the zone. */
    public FollowerReport failed(ZoneVersion under, String why) {
        return new FollowerReport(name, action, State.FAILED, wanted, running, version, under, why, details);
    }

    private static String fit(String text, int maxBytes) {
        CharBuffer plain = CharBuffer.wrap(text.replaceAll("\\p{C}", " "));
        UTF_8.newEncoder().encode(plain, ByteBuffer.allocate(maxBytes), true);
        return plain.flip().toString();
    }

    public void write(ByteWriter out) {
        out.text(name).text(action).u8(STATES.indexOf(state));
        out.bytes32(wanted.orElse(Bytes32.ZERO)).bytes32(running.orElse(Bytes32.ZERO));
        out.text(version).u32(attempt.epoch()).u32(attempt.revision());
        if (details.equals(FollowerDetails.NONE)) {
            out.text(reason);
        } else {
            details.write(out.text(fit(reason, MAX_REASON_BYTES - DETAILS_BYTES)));
        }
    }

    /** Reads the fields, and ignores what a later release may have added after them. */
    public static FollowerReport read(ByteReader in) {
        return new FollowerReport(
                in.text(MAX_TEXT_BYTES),
                in.text(MAX_ACTION_BYTES),
                stateOf(in.u8()),
                readCapsule(in),
                readCapsule(in),
                in.text(MAX_TEXT_BYTES),
                new ZoneVersion(Math.max(1, in.u32()), Math.max(1, in.u32())),
                in.text(MAX_REASON_BYTES),
                FollowerDetails.read(in));
    }

    /** A follower of a later release must stay in the list, so a state that is unknown here counts as unfinished. */
    private static State stateOf(int number) {
        return number < STATES.size() ? STATES.get(number) : State.UPDATING;
    }

    private static Optional<Bytes32> readCapsule(ByteReader in) {
        return Optional.of(in.bytes32()).filter(it -> !it.equals(Bytes32.ZERO));
    }
}
