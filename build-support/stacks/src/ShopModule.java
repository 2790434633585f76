package shop;

import com.google.inject.AbstractModule;
import com.google.inject.Provides;
import com.google.inject.Singleton;
import org.apache.pekko.actor.ActorSystem;

/** Opens the shop in Play's actor system. In production, Play creates singletons at its start. */
public final class ShopModule extends AbstractModule {
    @Provides
    @Singleton
    Shop shop(ActorSystem system) {
        return new Shop(system);
    }
}
