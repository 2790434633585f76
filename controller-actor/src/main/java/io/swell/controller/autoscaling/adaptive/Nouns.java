package io.swell.controller.autoscaling.adaptive;

import io.swell.controller.load.account.LoadAccount;

/** What a reason calls the load and the replicas of a deployment. */
public enum Nouns {
    OF_ROUTERS("message", "actor"),
    OF_HANDLES("request", "replica");

    private final String message;
    private final String actor;

    Nouns(String message, String actor) {
        this.message = message;
        this.actor = actor;
    }

    public static Nouns of(LoadAccount account) {
        return account.calls().areOfRouters() ? OF_ROUTERS : OF_HANDLES;
    }

    /** Puts them into a sentence that is written for routers. */
    public String in(String sentence) {
        return sentence.replace("message", message).replace("actor", actor);
    }
}
