package io.swell.node.remoting;

import akka.actor.ActorSystem;
import akka.actor.LightArrayRevolverScheduler;
import akka.event.BusLogging;
import akka.event.EventStream;
import akka.event.LoggingAdapter;
import akka.remote.RemoteTransportException;
import com.typesafe.config.Config;
import io.swell.node.LonePorts;
import io.swell.node.NodeMain;
import io.swell.node.PodAccess;
import io.swell.node.libraries.LibraryVersions;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.slf4j.LoggerFactory;

/**
 * Akka's own scheduler, whose creation also chooses, closes and checks the ports of the actor system.
 *
 * <p>A program creates its actor system before it calls Swell, and Akka reads the port before it loads extensions. Only the logging filter
 * and the scheduler are created earlier, and many programs set the filter themselves. Akka offers no way to change a setting then, so this
 * class uses reflection.
 */
public final class PortChoosingScheduler extends LightArrayRevolverScheduler {

    private final PortClaim claim;

    /** @throws RemoteTransportException if the port is taken, as Akka would a moment later, but in one line */
    public PortChoosingScheduler(Config config, LoggingAdapter log, ThreadFactory threads) {
        this(config, log, threads, preparePorts(config, log));
    }

    private PortChoosingScheduler(Config config, LoggingAdapter log, ThreadFactory threads, PortClaim claim) {
        super(config, log, threads);
        this.claim = claim;
    }

    @Override
    public void close() {
        claim.close();
        super.close();
    }

    private static PortClaim preparePorts(Config config, LoggingAdapter log) {
        PortClaim claim = new PortClaim();
        try {
            Optional<ActorSystem.Settings> starting = startingWith(config, log);
            if (starting.isPresent() && starting.get().HasCluster()) {
                LibraryVersions.require(config); // the first of Swell's actors would end the JVM with a LinkageError
                prepare(starting.get(), claim);
            }
        } catch (ReflectiveOperationException e) {
            LoggerFactory.getLogger(PortChoosingScheduler.class)
                    .warn(
                            "With this version of Akka or Java, a lone node can neither close its port nor take a free one. cause={}",
                            e.toString());
        } catch (RuntimeException e) {
            claim.close(); // no scheduler will exist to do it
            throw e;
        }
        return claim;
    }

    /** Empty for the further scheduler that Akka's cluster may create, which has other settings. */
    @SuppressWarnings("ReferenceEquality")
    private static Optional<ActorSystem.Settings> startingWith(Config config, LoggingAdapter log)
            throws ReflectiveOperationException {
        if (!(log instanceof BusLogging logging && logging.bus() instanceof EventStream events)) {
            return Optional.empty();
        }
        Field system = EventStream.class.getDeclaredField("sys");
        system.setAccessible(true);
        return Optional.of(((ActorSystem) system.get(events)).settings()).filter(it -> it.config() == config);
    }

    @SuppressWarnings("ReferenceEquality")
    private static void prepare(ActorSystem.Settings settings, PortClaim claim) throws ReflectiveOperationException {
        Config chosen = NodeMain.hasCreated(settings)
                ? settings.config()
                : LoneAccess.close(LonePorts.chooseForProgram(settings.config(), claim));
        if (chosen != settings.config()) { // from Java 26 on, setting a final field logs a warning
            Field config = ActorSystem.Settings.class.getDeclaredField("config");
            config.setAccessible(true);
            config.set(settings, chosen);
        }
        PodAccess.require(settings.config(), System.getenv());
        ClusterPort.require(settings.config());
    }
}
