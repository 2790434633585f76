package io.swell.node.remoting;

import akka.actor.ActorSystem;
import akka.actor.ClassicActorSystemProvider;
import java.lang.reflect.Field;

/**
 * Keeps {@code serialize-messages}, with which tests check a program's messages, away from those of Swell that stay in their JVM. An entry
 * in {@code reference.conf} would be lost if Akka's jar precedes Swell's, or if the program sets that list. So it is added by reflection,
 * and only in a system in which Swell could not work otherwise.
 */
public final class OwnMessages {

    private static final String PREFIX = "io.swell.";

    private OwnMessages() {}

    /** To be called before Swell's first actor starts. */
    public static void exemptFromVerification(ClassicActorSystemProvider system) {
        ActorSystem.Settings settings = system.classicSystem().settings();
        if (!settings.SerializeAllMessages()
                || settings.NoSerializationVerificationNeededClassPrefix().contains(PREFIX)) {
            return;
        }
        try {
            Field prefixes =
                    ActorSystem.Settings.class.getDeclaredField("NoSerializationVerificationNeededClassPrefix");
            prefixes.setAccessible(true);
            prefixes.set(
                    settings,
                    settings.NoSerializationVerificationNeededClassPrefix().incl(PREFIX));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "serialize-messages is on: add \"" + PREFIX
                            + "\" to akka.actor.no-serialization-verification-needed-class-prefix",
                    e);
        }
    }
}
