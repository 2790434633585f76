package io.swell.node.management;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.stream.Materializer;
import io.swell.shared.threads.DefaultThreads;

/** Runs the streams of the management port on Swell's dispatcher, so that the port answers while the program fills the default one. */
record ManagementStreams(Materializer materializer) implements Extension {

    private static final ExtensionId<ManagementStreams> ID = new ExtensionId<>() {
        @Override
        @SuppressWarnings("deprecation") // the only kind of materializer whose futures can have another dispatcher
        public ManagementStreams createExtension(ActorSystem<?> system) {
            akka.actor.ActorSystem classic = system.classicSystem();
            return new ManagementStreams(akka.stream.ActorMaterializer.apply(
                    akka.stream.ActorMaterializerSettings.apply(classic).withDispatcher(DefaultThreads.DISPATCHER),
                    "swell-management",
                    classic));
        }
    };

    static Materializer of(ActorSystem<?> system) {
        return ID.apply(system).materializer;
    }
}
