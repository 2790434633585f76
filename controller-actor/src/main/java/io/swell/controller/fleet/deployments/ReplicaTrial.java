package io.swell.controller.fleet.deployments;

/** The replicas of a canary, which run a new configuration beside the deployment's regular replicas. */
public final class ReplicaTrial {

    private final ReplicaTemplate template;
    private int replicas;
    private String trouble = "";
    private String shortage = "";

    ReplicaTrial(ReplicaTemplate template) {
        this.template = template;
    }

    public ReplicaTemplate template() {
        return template;
    }

    public int replicas() {
        return replicas;
    }

    void setReplicas(int count) {
        replicas = count;
    }

    /** One of its replicas did not start, or ended by itself. */
    public void failed(String why) {
        trouble = why;
    }

    /** Empty if nothing went wrong. */
    public String trouble() {
        return trouble;
    }

    /** Why no host has room for one of its replicas; empty if there is room. */
    public String shortage() {
        return shortage;
    }

    public void setShortage(String why) {
        shortage = why;
    }
}
