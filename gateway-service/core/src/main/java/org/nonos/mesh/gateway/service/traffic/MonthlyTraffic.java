package org.nonos.mesh.gateway.service.traffic;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.nonos.mesh.gateway.service.health.FindingSource;
import org.nonos.mesh.gateway.service.link.TrafficMeter;
import org.nonos.mesh.gateway.traffic.TrafficCount;
import org.nonos.mesh.gateway.traffic.TrafficPlan;
import org.nonos.mesh.gateway.traffic.TrafficStage;
import org.nonos.mesh.kit.health.Finding;
import org.nonos.mesh.kit.health.Findings;
import org.nonos.mesh.kit.health.OperatorError;
import org.nonos.mesh.kit.loop.PeriodicTask;
import org.nonos.mesh.kit.store.StoreException;
import org.nonos.mesh.protocol.text.ByteSizes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the count of this month's traffic, and tells its subscribers about each new stage. The count is also stored while there is
 * no limit, so that a limit which is set in the middle of a month includes the earlier traffic.
 */
public final class MonthlyTraffic implements FindingSource, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MonthlyTraffic.class);
    private static final long UPDATE_MILLIS = 250;
    private static final long UNLIMITED_UPDATE_MILLIS = 60_000;

    /** The count is stored this often while a whole limit is used, so a crash forgets about a thousandth of the limit. */
    private static final int WRITES_PER_LIMIT = 1_000;

    /** A node without a traffic limit stores its traffic count once the count has grown by this many bytes. */
    private static final long UNLIMITED_WRITE_BYTES = 10_000_000;

    private final TrafficPlan plan;
    private final TrafficMeter meter;
    private final TrafficFile file;
    private final InstantSource clock;
    private final TrafficCount count;
    private final List<Consumer<TrafficStage>> subscribers = new ArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("mesh-gateway-traffic").daemon(true).factory());
    private volatile TrafficStage stage;
    private volatile LocalDate nextReset;
    private long storedBytes;
    private boolean writesFail;

    MonthlyTraffic(TrafficPlan plan, TrafficMeter meter, Path folder, InstantSource clock) {
        this.plan = plan;
        this.meter = meter;
        this.clock = clock;
        this.file = new TrafficFile(folder.resolve("traffic"));
        this.count = new TrafficCount(plan, storedUsage().orElse(new TrafficCount.Usage(today(), 0, 0)));
        this.storedBytes = usedBytes();
        this.stage = count.stage();
        this.nextReset = count.nextReset();
    }

    private Optional<TrafficCount.Usage> storedUsage() {
        try {
            return file.read();
        } catch (OperatorError e) {
            if (plan.hasLimit()) {
                throw e;
            }
            LOG.warn("The traffic count starts from zero, because its file cannot be used: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** Reads the stored count and begins to watch the meter. */
    public static MonthlyTraffic start(TrafficPlan plan, TrafficMeter meter, Path folder, MeterRegistry registry) {
        MonthlyTraffic traffic = new MonthlyTraffic(plan, meter, folder, InstantSource.system());
        Gauge.builder("mesh.gateway.traffic.month", traffic::usedBytes)
                .baseUnit("bytes")
                .description("Traffic of this period that counts towards the monthly limit")
                .register(registry);
        Gauge.builder("mesh.gateway.traffic.limit", plan::limitBytes)
                .baseUnit("bytes")
                .description("The monthly traffic limit, or 0 if there is none")
                .register(registry);
        long millis = plan.hasLimit() ? UPDATE_MILLIS : UNLIMITED_UPDATE_MILLIS;
        traffic.timer.scheduleWithFixedDelay(new PeriodicTask(traffic::update), millis, millis, TimeUnit.MILLISECONDS);
        return traffic;
    }

    /** Tells the subscriber about each change of stage, and at once if the node is already near its limit. It must not block. */
    public synchronized void subscribe(Consumer<TrafficStage> subscriber) {
        subscribers.add(subscriber);
        if (stage != TrafficStage.NORMAL) {
            subscriber.accept(stage);
        }
    }

    /** Counts a connection that is no link, or closes the connection if the limit is reached. */
    public void admit(Channel connection) {
        connection.pipeline().addFirst(meter, new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                if (stage == TrafficStage.EXHAUSTED) {
                    ReferenceCountUtil.release(message);
                    context.close();
                } else {
                    context.fireChannelRead(message);
                }
            }
        });
    }

    synchronized long usedBytes() {
        count.add(meter.takeSentBytes(), meter.takeReceivedBytes(), today());
        return count.usedBytes();
    }

    /** Returns how much the node may download before it reaches its limit, or {@link Long#MAX_VALUE} if downloads do not count. */
    public synchronized long downloadLeftBytes() {
        count.add(meter.takeSentBytes(), meter.takeReceivedBytes(), today());
        return count.downloadLeftBytes();
    }

    private LocalDate today() {
        return LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    }

    synchronized void update() {
        long usedBytes = usedBytes();
        nextReset = count.nextReset();
        boolean changed = count.stage() != stage;
        long writeBytes = plan.hasLimit() ? plan.limitBytes() / WRITES_PER_LIMIT : UNLIMITED_WRITE_BYTES;
        if (changed || Math.abs(usedBytes - storedBytes) >= writeBytes) {
            store();
        }
        if (changed) {
            stage = count.stage();
            LOG.info(
                    "The node has used {} of its monthly traffic limit of {}. The count starts again on {}.",
                    ByteSizes.formatRounded(usedBytes),
                    ByteSizes.formatRounded(plan.limitBytes()),
                    nextReset);
            subscribers.forEach(subscriber -> subscriber.accept(stage));
        }
    }

    private void store() {
        try {
            file.write(count.usage());
            storedBytes = count.usedBytes();
            writesFail = false;
        } catch (StoreException e) {
            if (!writesFail) {
                LOG.warn(
                        "The traffic count cannot be stored, so a restart would forget recent traffic: {}",
                        e.getMessage());
            }
            writesFail = true;
        }
    }

    @Override
    public void refresh(Findings findings) {
        TrafficStage now = stage;
        String limit = ByteSizes.formatRounded(plan.limitBytes());
        String remedy =
                "Wait until " + nextReset + " (UTC), or raise mesh.gateway.monthly-traffic-bytes and restart the node.";
        findings.when(
                now == TrafficStage.SAVING || now == TrafficStage.REFUSING,
                Finding.warning(
                        "GATEWAY-TRAFFIC-NEAR-LIMIT",
                        "This node has nearly reached its monthly traffic limit of " + limit
                                + ", so it no longer relays or serves the content of strangers.",
                        remedy));
        findings.when(
                now == TrafficStage.EXHAUSTED,
                Finding.critical(
                        "GATEWAY-TRAFFIC-LIMIT-REACHED",
                        "This node has reached its monthly traffic limit of " + limit
                                + ", so it has disconnected from the mesh.",
                        remedy));
    }

    @Override
    public synchronized void close() {
        timer.shutdown();
        subscribers.clear();
        if (usedBytes() != storedBytes) {
            store();
        }
    }
}
