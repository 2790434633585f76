package io.swell.controller.load.bottleneck;

/** The kinds of bottleneck that keep a deployment's throughput from rising with more replicas. */
public enum Bottleneck {
    /** The processors of its nodes. Replicas on other nodes help. */
    PROCESSORS("processors"),
    /** Something that its handlers share, such as a database or a lock. No replica helps. */
    BEHIND_HANDLER("behind-handler");

    private final String code;

    Bottleneck(String code) {
        this.code = code;
    }

    /** Its name in the status and in metrics. */
    public String code() {
        return code;
    }
}
