package org.nonos.mesh.trust.fee;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.nonos.mesh.protocol.core.Clocks;
import org.nonos.mesh.protocol.core.Effects;
import org.nonos.mesh.protocol.core.LayerCore;
import org.nonos.mesh.protocol.core.Write;
import org.nonos.mesh.protocol.fee.CreditLimit;
import org.nonos.mesh.protocol.fee.FareCount;
import org.nonos.mesh.protocol.fee.FeeStance;
import org.nonos.mesh.protocol.identity.NodeId;
import org.nonos.mesh.protocol.time.ProofCycles;

/**
 * The accounts of a node (docs/spec/fees.md): it books what the forwarding plane counts, tells the plane how much credit is
 * left, signs cheques, clears debts in rings and settles bills. A part of the trust layer, since credit follows from trust.
 */
public final class FeeCore implements LayerCore<FeeInput, FeeEffect> {

    static final String ACCOUNTS = "fee_accounts";
    static final String LOCKS = "fee_locks";
    static final String BILLS = "fee_bills";
    static final String EARNINGS = "fee_earnings";
    static final String NUMBERS = "fee_numbers";

    /** Those whose rows the core is given at its start. */
    public static final List<String> TABLES = List.of(ACCOUNTS, LOCKS, BILLS, EARNINGS, NUMBERS);

    /** A node spends ahead as much as it has ever earned, up to this. Balances add up to zero, so else half of all nodes could not pay. */
    private static final long MOST_ADVANCE = 4 * Credit.FIRST_UNITS;

    private static final int PROOFS_IN_CYCLE = 64;

    /** One untrusted peer must not take what all of them share. */
    private static final int UNTRUSTED_PROOFS_IN_CYCLE = 16;

    private static final long UPKEEP_MILLIS = 3_600_000;

    private final FeeSettings settings;
    private final ProofCycles cycles;
    private final Standings standings;
    private final FeeLinks links = new FeeLinks();
    private final Earnings earnings = new Earnings();
    private final Ledger ledger;
    private final LowestFare lowestFare;
    private final Cheques cheques;
    private final HashLocks locks;
    private final Clearing clearing;
    private final Bills settlement;
    private final FeeFrames frames;
    private final int unreadable;

    private @Nullable NodeId self;
    private @Nullable FeeStance told;
    private boolean started;
    private long untrustedCycle;
    private int untrustedProofs;
    private long upkeepAtMillis = Long.MIN_VALUE;

    /** What trust thinks of peers now. */
    public interface Standings {

        /** 0 to 1; below 0 for a peer that is distrusted. */
        double scoreNow(NodeId peer, long wallMillis);

        boolean isTrusted(NodeId peer);

        /** Returns whether either end of the link to this peer is a guest, of which no account may remain. */
        boolean hasGuest(NodeId peer);
    }

    /**
     * @param realm its tag
     * @param random secure in production: it makes the secrets of rings
     * @param stored the rows of the {@link #TABLES}
     */
    public FeeCore(
            FeeSettings settings,
            long realm,
            ProofCycles cycles,
            Standings standings,
            RandomGenerator random,
            List<Write> stored) {
        this.settings = settings;
        this.cycles = cycles;
        this.standings = standings;
        this.ledger = new Ledger(this::isInUse);
        this.cheques = new Cheques(ledger, links, earnings, standings, realm, cycles.lengthMillis());
        this.locks = new HashLocks(ledger, links);
        ClearingSearch search = new ClearingSearch(ledger, links, locks, random);
        this.clearing = new Clearing(ledger, links, locks, search, random);
        this.settlement = new Bills(settings.settlement(), ledger, links, random);
        this.frames = new FeeFrames(settings, cheques, locks, search, clearing, settlement);
        StoredNumbers numbers = new StoredNumbers();
        this.unreadable =
                (int) stored.stream().filter(row -> !restore(row, numbers)).count();
        ledger.restore(numbers);
        this.lowestFare = new LowestFare(settings.lowestFare(), numbers);
    }

    private boolean isInUse(NodeId peer) {
        return links.find(peer).isPresent() || locks.countWith(peer) > 0;
    }

    private boolean restore(Write row, StoredNumbers numbers) {
        byte[] value = row.value();
        return value == null
                || switch (row.table()) {
                    case ACCOUNTS -> ledger.restore(row.key(), value);
                    case LOCKS -> locks.restore(row.key(), value);
                    case BILLS -> settlement.restore(row.key(), value);
                    case EARNINGS -> earnings.restore(row.key(), value);
                    case NUMBERS -> numbers.restore(row.key(), value);
                    default -> false;
                };
    }

    /** Stored rows that were left out. */
    public int unreadable() {
        return unreadable;
    }

    @Override
    public void step(FeeInput input, Clocks clocks, Effects<FeeEffect> out) {
        FeeStep step = new FeeStep(clocks);
        take(input, step);
        NodeId me = self;
        if (me != null) {
            List.copyOf(step.touched).forEach(peer -> links.find(peer).ifPresent(link -> look(me, link, step)));
            FeeStance stance = stance();
            if (!stance.equals(told)) {
                told = stance;
                step.add(new FeeEffect.TellStance(stance));
            }
        }
        step.passTo(out);
    }

    @Override
    public long idleMillis(Clocks clocks) {
        long now = clocks.steadyMillis();
        return Math.clamp(Math.min(links.dueAtMillis(), upkeepAtMillis), now, now + UPKEEP_MILLIS) - now;
    }

    private void take(FeeInput input, FeeStep step) {
        switch (input) {
            case FeeInput.Attached(NodeId node) -> attached(node, step);
            case FeeInput.Detached() -> links.clear();
            case FeeInput.LinkUp(NodeId peer) -> {
                if (settings.enabled()) {
                    links.up(peer, step);
                    scored(peer, step);
                }
            }
            case FeeInput.LinkDown(NodeId peer) -> links.down(peer);
            case FeeInput.FrameIn frame -> {
                NodeId me = self;
                if (me != null) {
                    links.find(frame.peer()).ifPresent(link -> frames.arrived(me, link, frame, step));
                }
            }
            case FeeInput.Counted(FareCount count) -> counted(count, step);
            case FeeInput.Scored(NodeId peer) -> scored(peer, step);
            case FeeInput.Brought(NodeId peer, int receipts) ->
                links.partner(peer).ifPresent(link -> brought(link, receipts, step));
            case FeeInput.Signed(NodeId creditor, Optional<Cheque> cheque) ->
                links.partner(creditor).ifPresent(link -> cheques.signed(link, cheque, step));
            case FeeInput.WalletAnswered(Bill asked, WalletAnswer answer) -> settlement.answered(asked, answer, step);
            case FeeInput.AskStatement(var ask) -> step.add(new FeeEffect.Reply<>(ask, statement()));
            case FeeInput.MakeBill(NodeId peer, var ask) ->
                step.add(new FeeEffect.Reply<>(ask, settlement.billing.make(peer, step)));
            case FeeInput.PayBill(BillId id, var ask) ->
                step.add(new FeeEffect.Reply<>(
                        ask, settlement.find(id).then(bill -> settlement.paying.pay(bill, step))));
            case FeeInput.MarkPaid(BillId id, var ask) ->
                step.add(new FeeEffect.Reply<>(
                        ask, settlement.find(id).then(bill -> settlement.billing.markPaid(bill, step))));
            case FeeInput.Tick() -> tick(step);
        }
    }

    private void attached(NodeId node, FeeStep step) {
        self = node;
        told = null;
        links.clear();
        links.wakeAt(step.steadyMillis);
        if (!started && settings.enabled()) {
            started = true;
            settlement.start(step);
        }
    }

    private void scored(NodeId peer, FeeStep step) {
        links.find(peer).ifPresent(link -> {
            link.score = standings.scoreNow(peer, step.believedMillis);
            if (Credit.of(link.score, ledger.of(peer).repaid) != link.creditGiven) {
                step.touched.add(peer);
            }
        });
    }

    /** Also after the link is gone: its last count may come behind the news of that. */
    private void counted(FareCount count, FeeStep step) {
        links.find(count.peer()).ifPresent(link -> link.mark = count.mark());
        ledger.receive(count.spent(), step);
        if (count.earned() > 0) {
            ledger.expect(count.peer(), step, sums -> sums.plusCarried(count.earned()));
        }
        if (count.owed() > 0) {
            ledger.owe(count.peer(), step, sums -> sums.plusCarried(count.owed()));
        }
        long relaying = count.earned() - count.seeded() - (count.owed() - count.spent());
        earnings.add(new Earned(relaying, count.seeded(), 0, count.spent(), 0), step);
        if (count.congested()) {
            lowestFare.congested(step);
        }
    }

    /** Anybody can make receipts and identities, so a peer earns little, and all untrusted peers together earn no more than one. */
    private void brought(FeeLink link, int receipts, FeeStep step) {
        long cycle = cycles.cycleAt(step.wallMillis);
        link.proofsInCycle = cycle == link.proofCycle ? link.proofsInCycle : 0;
        link.proofCycle = cycle;
        untrustedProofs = cycle == untrustedCycle ? untrustedProofs : 0;
        untrustedCycle = cycle;
        boolean trusted = standings.isTrusted(link.peer);
        long room = Math.min(
                PROOFS_IN_CYCLE - link.proofsInCycle,
                Credit.FIRST_UNITS + ledger.of(link.peer).claim());
        int units = (int) Math.min(receipts, trusted ? room : Math.min(room, roomOfUntrusted(link)));
        if (units > 0) {
            link.proofsInCycle += units;
            untrustedProofs += trusted ? 0 : units;
            ledger.change(link.peer, step, account -> account.own = account.own.plusProofs(units));
            earnings.add(new Earned(0, 0, 0, 0, units), step);
        }
    }

    private long roomOfUntrusted(FeeLink link) {
        if (link.score < 0 || standings.hasGuest(link.peer)) {
            return 0;
        }
        return Math.min(
                Math.min(PROOFS_IN_CYCLE - untrustedProofs, UNTRUSTED_PROOFS_IN_CYCLE - link.proofsInCycle),
                Credit.FIRST_UNITS - ledger.owedForProofs());
    }

    private void tick(FeeStep step) {
        if (step.steadyMillis >= upkeepAtMillis) {
            upkeepAtMillis = step.steadyMillis + UPKEEP_MILLIS;
            ledger.fade(step);
            lowestFare.look(step);
            settlement.lapse(step);
        }
        if (links.wakes(step.steadyMillis)) {
            locks.tick(step);
            settlement.tick(step);
            links.partners().filter(FeeLink::waits).forEach(link -> step.touched.add(link.peer));
        }
    }

    /** All that follows for a link from its account. */
    private void look(NodeId me, FeeLink link, FeeStep step) {
        long credit = Credit.of(link.score, ledger.of(link.peer).repaid);
        if (ledger.has(link.peer) && ledger.of(link.peer).credit != credit) {
            ledger.change(link.peer, step, account -> account.credit = credit);
        }
        if (credit != link.creditGiven) {
            boolean first = link.creditGiven < 0;
            link.creditGiven = credit;
            if (first || link.takesPart()) {
                step.send(link.peer, link.ownTerms(settings, first));
            }
        }
        if (link.takesPart()) {
            limit(link, step);
            cheques.look(me, link, step);
            if (settings.clears()) {
                clearing.look(link, step);
            }
            settlement.billing.look(link, step);
        }
    }

    private void limit(FeeLink link, FeeStep step) {
        long claim = ledger.of(link.peer).claim();
        long mayEarn =
                Math.min(link.creditGiven - claim - locks.heldFrom(link.peer), ledger.creditLeft(link.creditGiven));
        long mayOwe = link.creditGot() + claim - locks.givenTo(link.peer);
        CreditLimit limit = new CreditLimit(link.peer, Math.max(0, mayEarn), Math.max(0, mayOwe), link.mark);
        if (!limit.equals(link.limit)) {
            link.limit = limit;
            step.add(new FeeEffect.Limit(limit));
        }
    }

    private long purse() {
        long income = earnings.total().income();
        // Strangers pay for receipts within seconds, but a new node must not begin to spend while it has only
        // strangers' credit.
        if (income == earnings.total().proofs()
                && income > 0
                && links.partners().noneMatch(link -> standings.isTrusted(link.peer))) {
            return 0;
        }
        return income > 0 ? ledger.net() + Math.min(income, MOST_ADVANCE) : 0;
    }

    private FeeStance stance() {
        return settings.enabled()
                ? new FeeStance(lowestFare.get(), settings.spends() && purse() > 0 ? 1 : 0)
                : FeeStance.OFF;
    }

    private FeeStatement statement() {
        List<FeeStatement.PeerAccount> accounts = Stream.concat(
                        ledger.peers().stream(), links.partners().map(link -> link.peer))
                .distinct()
                .map(this::account)
                .sorted(Comparator.comparingLong(account -> -Math.abs(account.balance())))
                .toList();
        return new FeeStatement(
                stance(),
                accounts.stream().mapToLong(FeeStatement.PeerAccount::balance).sum(),
                purse(),
                earnings.total(),
                earnings.hours(),
                accounts.subList(0, Math.min(accounts.size(), FeeStatement.MOST_ACCOUNTS)),
                accounts.size(),
                new FeeStatement.RingCounts(locks.closed(), clearing.failed(), locks.passed()),
                settlement.bills(),
                settlement.isWalletAway());
    }

    private FeeStatement.PeerAccount account(NodeId peer) {
        Account account = ledger.of(peer);
        Optional<FeeLink> link = links.partner(peer);
        return new FeeStatement.PeerAccount(
                peer,
                account.balance(),
                account.claim() - account.balance(),
                locks.heldFrom(peer) + locks.givenTo(peer),
                link.map(it -> it.creditGiven).orElse(account.credit),
                link.map(FeeLink::creditGot).orElse(0L),
                link.isPresent());
    }
}
