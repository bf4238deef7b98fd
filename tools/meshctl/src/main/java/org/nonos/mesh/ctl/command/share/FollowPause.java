package org.nonos.mesh.ctl.command.share;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.admin.zone.NewsJson;
import org.nonos.mesh.admin.zone.ReadApi;
import org.nonos.mesh.admin.zone.ReadJson;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.Polling;
import org.nonos.mesh.ctl.get.ReadSession;

/** The wait between two rounds of a follow. */
final class FollowPause {
    private static final Duration USUAL = Duration.ofMinutes(15);
    private static final long FIRST_RETRY_MILLIS = 5_000;
    private static final long MIN_WAIT_MILLIS = 1_000;

    private final @Nullable Duration every;
    private final SecureRandom random = new SecureRandom();
    private long retryMillis = FIRST_RETRY_MILLIS;

    /** The version after which a node has said that there is news. */
    private String announcedAfter = "";

    /** @param every null: have a mirror say when there is a new version, and look it up at the usual interval too */
    FollowPause(@Nullable Duration every) {
        this.every = every;
    }

    /** @param read of the last round, unless that has failed */
    void await(ReadSession session, Optional<ReadJson> read) throws InterruptedException {
        if (every != null) {
            Thread.sleep(jitter(every.toMillis()));
            return;
        }
        String version = read.map(ReadJson::version).orElse(announcedAfter);
        // A node that announces versions which no lookup finds must not keep this one busy.
        if (version.equals(announcedAfter)) {
            announcedAfter = "";
            backOff();
        } else if (!announcedAfter.isEmpty()) {
            retryMillis = FIRST_RETRY_MILLIS;
            announcedAfter = "";
        }
        Duration pause = Duration.ofMillis(jitter(USUAL.toMillis()));
        for (Polling polling = new Polling(); read.isPresent() && !polling.hasLasted(pause); ) {
            long askedAtMillis = polling.elapsedMillis();
            NewsJson news = ask(session, read.get());
            if (news.newer()) {
                announcedAfter = version;
                return;
            }
            if (!news.waited() || polling.elapsedMillis() - askedAtMillis < MIN_WAIT_MILLIS) {
                backOff();
                return;
            }
            retryMillis = FIRST_RETRY_MILLIS;
        }
    }

    private static NewsJson ask(ReadSession session, ReadJson read) {
        try {
            return session.client().send(ReadApi.awaitNews(read.readId()));
        } catch (CtlFailure e) {
            return new NewsJson(false, false);
        }
    }

    private void backOff() throws InterruptedException {
        Thread.sleep(jitter(retryMillis));
        retryMillis = Math.min(2 * retryMillis, USUAL.toMillis());
    }

    /** A fixed rhythm would let a directory recognise this reader. */
    private long jitter(long meanMillis) {
        return meanMillis / 2 + random.nextLong(meanMillis);
    }
}
