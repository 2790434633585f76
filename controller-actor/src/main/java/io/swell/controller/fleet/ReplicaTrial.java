package io.swell.controller.fleet;

/** The replicas of a canary, which run a new configuration beside the deployment's regular replicas. */
final class ReplicaTrial {

    private final ReplicaTemplate template;
    private int replicas;
    private String trouble = "";
    private String shortage = "";

    ReplicaTrial(ReplicaTemplate template) {
        this.template = template;
    }

    ReplicaTemplate template() {
        return template;
    }

    int replicas() {
        return replicas;
    }

    void setReplicas(int count) {
        replicas = count;
    }

    /** One of its replicas did not start, or ended by itself. */
    void failed(String why) {
        trouble = why;
    }

    /** Empty if nothing went wrong. */
    String trouble() {
        return trouble;
    }

    /** Why no host has room for one of its replicas; empty if there is room. */
    String shortage() {
        return shortage;
    }

    void setShortage(String why) {
        shortage = why;
    }
}
