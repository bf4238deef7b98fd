package org.nonos.mesh.apps.sharing.zone.remote;

import java.util.Optional;
import java.util.function.Function;
import org.nonos.mesh.apps.sharing.zone.ZoneContext;
import org.nonos.mesh.protocol.bound.TokenBucket;
import org.nonos.mesh.protocol.bound.TokenBuckets;
import org.nonos.mesh.protocol.wire.Bytes32;

/** Limits how many heads a server verifies. Strangers can use the common rate up, so tickets and their zones have as much again. */
public final class HeadBudget {

    private static final int PER_SECOND = 25;
    private static final int BURST = 100;
    private static final int ACCOUNT_PER_SECOND = 2;
    private static final int ACCOUNT_BURST = 32;
    private static final int MAX_ACCOUNTS = 1_024;

    private final ZoneContext context;
    private final Function<byte[], Optional<Bytes32>> accountOf;
    private final TokenBucket common;
    private final TokenBucket reserved;
    private final TokenBuckets<Bytes32> accounts = new TokenBuckets<>(ACCOUNT_PER_SECOND, ACCOUNT_BURST, MAX_ACCOUNTS);

    /** @param accountOf which share of the reserved rate an unverified request may use */
    public HeadBudget(ZoneContext context, Function<byte[], Optional<Bytes32>> accountOf) {
        this.context = context;
        this.accountOf = accountOf;
        this.common = new TokenBucket(PER_SECOND, BURST, context.steadyMillis());
        this.reserved = new TokenBucket(PER_SECOND, BURST, context.steadyMillis());
    }

    boolean take(byte[] message) {
        return takeCommon()
                || accountOf.apply(message).filter(this::takeReserved).isPresent();
    }

    private synchronized boolean takeCommon() {
        return common.take(context.steadyMillis());
    }

    private synchronized boolean takeReserved(Bytes32 account) {
        long now = context.steadyMillis();
        return accounts.take(account, now) && reserved.take(now);
    }
}
